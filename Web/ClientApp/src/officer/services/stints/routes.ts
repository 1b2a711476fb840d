import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/volunteering',
    component: () => import('./Stints.vue'),
    meta: { officer: true, posts: ['operations'], words: ['activity', 'volunteering'] },
  },
] satisfies RouteRecordRaw[]
