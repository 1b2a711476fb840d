import type { RouteRecordRaw } from 'vue-router'

const words = ['assessment', 'tasks']

export default [
  { path: '/org/files', component: () => import('./Files.vue'), meta: { officer: true, words } },
  // A former secretary holds no post any more, and still reads their own file.
  { path: '/org/files/:id', component: () => import('./File.vue'), props: true, meta: { words } },
] satisfies RouteRecordRaw[]
