import type { RouteRecordRaw } from 'vue-router'
import { POSTS } from '@/shared/stores/session'

export default [
  {
    path: '/org',
    name: 'org',
    component: () => import('./Org.vue'),
    meta: { officer: true, posts: POSTS },
  },
] satisfies RouteRecordRaw[]
