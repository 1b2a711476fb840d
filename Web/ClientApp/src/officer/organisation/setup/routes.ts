import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/setup',
    name: 'setup',
    component: () => import('./Setup.vue'),
    meta: { open: true, bare: true, words: ['invite', 'join', 'tables', 'https', 'secure', 'safekeeping'] },
  },
] satisfies RouteRecordRaw[]
