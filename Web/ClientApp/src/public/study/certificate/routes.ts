import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/certificate/:id',
    component: () => import('./Certificate.vue'),
    props: true,
    meta: { words: ['training'], open: true, bare: true },
  },
] satisfies RouteRecordRaw[]
