import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/services',
    component: () => import('./Services.vue'),
  },
] satisfies RouteRecordRaw[]
