import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/services/mediation',
    component: () => import('./Mediations.vue'),
    meta: { words: ['cases'] },
  },
] satisfies RouteRecordRaw[]
