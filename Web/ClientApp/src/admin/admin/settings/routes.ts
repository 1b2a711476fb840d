import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/admin/settings',
    component: () => import('./Settings.vue'),
    meta: { admin: { order: 80, zh: '设置', en: 'Settings', duty: 'system' } },
  },
] satisfies RouteRecordRaw[]
