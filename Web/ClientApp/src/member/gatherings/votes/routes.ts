import type { RouteRecordRaw } from 'vue-router'

export default [
  { path: '/votes/:id', name: 'votes', component: () => import('./LateVotes.vue'), props: true },
] satisfies RouteRecordRaw[]
