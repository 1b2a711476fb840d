import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org',
    name: 'org',
    component: () => import('./Org.vue'),
    meta: { officer: true, finance: true },
  },
] satisfies RouteRecordRaw[]
