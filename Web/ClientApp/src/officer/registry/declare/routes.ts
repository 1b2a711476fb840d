import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/declarations',
    name: 'org-declarations',
    component: () => import('./Waiting.vue'),
    meta: { words: ['find'], officer: true },
  },
] satisfies RouteRecordRaw[]
