import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/lessons',
    component: () => import('./LessonDesk.vue'),
    meta: { officer: true, posts: ['publicist'] },
  },
] satisfies RouteRecordRaw[]
