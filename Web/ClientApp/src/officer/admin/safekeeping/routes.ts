import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/safekeeping',
    component: () => import('./Safekeeping.vue'),
    meta: { officer: true, words: ['retention'] },
  },
] satisfies RouteRecordRaw[]
