import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/chats',
    name: 'chatMatters',
    component: () => import('./Matters.vue'),
    meta: { officer: true },
  },
] satisfies RouteRecordRaw[]
