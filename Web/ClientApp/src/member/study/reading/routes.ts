import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/me/reading',
    name: 'reading',
    component: () => import('./Reading.vue'),
  },
] satisfies RouteRecordRaw[]
