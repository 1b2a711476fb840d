import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/leave',
    name: 'leave',
    component: () => import('./Leave.vue'),
    meta: { full: true },
  },
] satisfies RouteRecordRaw[]
