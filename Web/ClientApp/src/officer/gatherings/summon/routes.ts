import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/summon',
    name: 'summon',
    component: () => import('./Summon.vue'),
    meta: { officer: true, posts: ['operations'], words: ['agenda'] },
  },
] satisfies RouteRecordRaw[]
