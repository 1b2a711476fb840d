import type { RouteRecordRaw } from 'vue-router'

export default [
  { path: '/discussion/:id', component: () => import('./Discussion.vue'), props: true },
] satisfies RouteRecordRaw[]
