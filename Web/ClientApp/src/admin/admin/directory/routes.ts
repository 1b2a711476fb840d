import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/admin/directory',
    component: () => import('./Directory.vue'),
    meta: {
      admin: { order: 30, zh: '登录与目录', en: 'Sign-in and directory', duty: 'system' },
      words: ['leavers', 'tables'],
    },
  },
] satisfies RouteRecordRaw[]
