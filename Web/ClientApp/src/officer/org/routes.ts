import type { RouteRecordRaw } from 'vue-router'
import { POSTS } from '@/shared/stores/session'

export default [
  {
    path: '/org',
    name: 'org',
    component: () => import('./Org.vue'),
    meta: { officer: true, posts: POSTS },
  },
  {
    path: '/org/meetings',
    component: () => import('./Meetings.vue'),
    meta: {
      officer: true,
      posts: ['operations'],
      tile: {
        order: 1,
        zh: ['会议', '召集，以及已安排和刚结束的会议'],
        en: ['Meetings', 'Call a gathering, and see those that are planned or just over'],
      },
    },
  },
] satisfies RouteRecordRaw[]
