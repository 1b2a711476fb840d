import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/services/appeal',
    component: () => import('./Decisions.vue'),
    meta: { words: ['cases'] },
  },
] satisfies RouteRecordRaw[]
