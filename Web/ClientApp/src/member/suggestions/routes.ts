import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/me/suggestions',
    component: () => import('./Suggestions.vue'),
    meta: { link: { order: 22, zh: '建议', en: 'Suggestions' } },
  },
] satisfies RouteRecordRaw[]
