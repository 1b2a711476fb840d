import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/ask',
    name: 'ask',
    component: () => import('./Questions.vue'),
  },
  {
    path: '/ask/:id',
    // For who answers: there the desk stays marked.
    alias: '/desk/:id',
    name: 'consultation',
    component: () => import('./Thread.vue'),
    props: true,
    meta: { full: true },
  },
] satisfies RouteRecordRaw[]
