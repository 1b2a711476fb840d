import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/filings',
    name: 'filings',
    component: () => import('./Filings.vue'),
    meta: { officer: true, words: ['month'] },
  },
] satisfies RouteRecordRaw[]
