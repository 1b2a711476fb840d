import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/sealed',
    component: () => import('./Sealed.vue'),
    meta: { officer: true },
  },
  {
    path: '/org/report-policy',
    component: () => import('./Policy.vue'),
    meta: { officer: true },
  },
] satisfies RouteRecordRaw[]
