import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/dues',
    component: () => import('./Desk.vue'),
    meta: { words: ['funds', 'tables'], officer: true, posts: ['finance'] },
  },
  {
    path: '/org/dues-policy',
    component: () => import('./Policy.vue'),
    meta: { words: ['funds'], officer: true },
  },
  {
    path: '/org/identity',
    component: () => import('./Identity.vue'),
    meta: { words: ['funds'], officer: true, posts: ['finance'] },
  },
] satisfies RouteRecordRaw[]
