import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/accessibility',
    component: () => import('./Accessibility.vue'),
    meta: { open: true, bare: true },
  },
] satisfies RouteRecordRaw[]
