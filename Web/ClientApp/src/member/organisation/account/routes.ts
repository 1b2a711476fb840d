import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/me/account',
    name: 'account',
    component: () => import('./Account.vue'),
    meta: { words: ['me'] },
  },
] satisfies RouteRecordRaw[]
