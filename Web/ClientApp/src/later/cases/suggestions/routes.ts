import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/services/suggest',
    component: () => import('./Suggestions.vue'),
    meta: { words: ['cases'] },
  },
] satisfies RouteRecordRaw[]
