import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/admin',
    name: 'admin',
    component: () => import('./Overview.vue'),
    meta: { admin: { order: 10, zh: '概况', en: 'Overview' } },
  },
] satisfies RouteRecordRaw[]
