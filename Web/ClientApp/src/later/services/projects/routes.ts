import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/activities/projects',
    component: () => import('./Projects.vue'),
    meta: { words: ['activity'] },
  },
  {
    path: '/activities/projects/:id',
    component: () => import('./Project.vue'),
    props: true,
    meta: { words: ['activity', 'volunteering'] },
  },
] satisfies RouteRecordRaw[]
