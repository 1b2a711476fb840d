import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/rota',
    component: () => import('./Rota.vue'),
    meta: { officer: true, posts: ['operations'] },
  },
] satisfies RouteRecordRaw[]
