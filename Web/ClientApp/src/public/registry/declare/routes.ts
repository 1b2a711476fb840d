import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/declare',
    name: 'declare',
    component: () => import('./Declare.vue'),
    meta: { words: ['find'], open: true },
  },
  {
    path: '/declare/status',
    name: 'declare-status',
    component: () => import('./StatusPage.vue'),
    meta: { open: true },
  },
] satisfies RouteRecordRaw[]
