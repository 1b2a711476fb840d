import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/funds',
    component: () => import('./Funds.vue'),
    meta: { words: ['dues'], officer: true, posts: ['finance'] },
  },
] satisfies RouteRecordRaw[]
