import type { RouteRecordRaw } from 'vue-router'

export default [
  { path: '/search', name: 'search', component: () => import('./Search.vue') },
] satisfies RouteRecordRaw[]
