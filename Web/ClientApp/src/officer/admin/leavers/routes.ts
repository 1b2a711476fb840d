import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/leavers',
    component: () => import('./Leavers.vue'),
    meta: { officer: true, words: ['transfer'] },
  },
] satisfies RouteRecordRaw[]
