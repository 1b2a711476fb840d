import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/services/requests',
    component: () => import('./Directory.vue'),
    meta: { words: ['cases'] },
  },
  {
    path: '/services/agency',
    component: () => import('./AgencyPage.vue'),
    meta: { open: true, words: ['cases'] },
  },
] satisfies RouteRecordRaw[]
