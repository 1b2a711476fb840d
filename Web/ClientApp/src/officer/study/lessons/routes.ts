import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/lessons',
    component: () => import('./LessonDesk.vue'),
    meta: {
      officer: true,
      posts: ['publicist'],
      tile: {
        order: 24,
        zh: ['微党课', '审核成员录的课，发起征集'],
        en: ['Lessons', 'Release what members recorded, and call for lessons'],
      },
    },
  },
] satisfies RouteRecordRaw[]
