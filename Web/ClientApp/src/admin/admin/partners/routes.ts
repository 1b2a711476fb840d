import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/admin/partners',
    component: () => import('./Partners.vue'),
    meta: { admin: { order: 55, zh: '往来系统', en: 'Partner hubs', duty: 'security' } },
  },
] satisfies RouteRecordRaw[]
