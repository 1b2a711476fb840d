import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/me/work',
    component: () => import('./Work.vue'),
  },
] satisfies RouteRecordRaw[]
