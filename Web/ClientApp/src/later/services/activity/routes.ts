import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/activities/all',
    component: () => import('./Activities.vue'),
    meta: { tab: { order: 1, zh: '活动', en: 'Activities' } },
  },
  {
    path: '/activities/all/:id',
    component: () => import('./Activity.vue'),
    props: true,
    meta: { words: ['volunteering'] },
  },
] satisfies RouteRecordRaw[]
