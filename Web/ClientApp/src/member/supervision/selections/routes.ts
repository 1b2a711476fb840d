import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/selections',
    component: () => import('./Vacancies.vue'),
    meta: { open: true },
  },
] satisfies RouteRecordRaw[]
