import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/stats/:id?',
    name: 'stats',
    component: () => import('./Stats.vue'),
    props: true,
    meta: { officer: true, words: ['ask'] },
  },
] satisfies RouteRecordRaw[]
