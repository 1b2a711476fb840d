import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/census/:id?',
    name: 'censuses',
    component: () => import('./Censuses.vue'),
    props: true,
    meta: { split: true, officer: true },
  },
] satisfies RouteRecordRaw[]
