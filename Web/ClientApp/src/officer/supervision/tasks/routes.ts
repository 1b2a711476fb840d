import type { RouteRecordRaw } from 'vue-router'

const meta = { officer: true, words: ['assessment', 'tables'] }

export default [
  { path: '/org/tasks', component: () => import('./Books.vue'), meta },
  { path: '/org/tasks/:id', component: () => import('./Book.vue'), props: true, meta },
] satisfies RouteRecordRaw[]
