import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/operate',
    name: 'operate',
    component: () => import('./Operate.vue'),
    meta: { officer: true },
  },
] satisfies RouteRecordRaw[]
