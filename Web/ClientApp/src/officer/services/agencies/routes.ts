import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/agencies',
    component: () => import('./Agencies.vue'),
    meta: { officer: true, words: ['requests'] },
  },
] satisfies RouteRecordRaw[]
