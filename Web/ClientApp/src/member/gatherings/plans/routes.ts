import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/meeting/:id',
    component: () => import('./Meeting.vue'),
    props: true,
    meta: { words: ['votes', 'agenda'] },
  },
] satisfies RouteRecordRaw[]
