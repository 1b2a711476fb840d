import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/activities/all',
    component: () => import('./Activities.vue'),
  },
  {
    path: '/activities/all/:id',
    component: () => import('./Activity.vue'),
    props: true,
    meta: { words: ['volunteering'] },
  },
] satisfies RouteRecordRaw[]
