import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/me/programs',
    component: () => import('./ProgramsPage.vue'),
  },
] satisfies RouteRecordRaw[]
