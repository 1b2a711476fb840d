import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/services/forum',
    component: () => import('./Topics.vue'),
    meta: { words: ['cases'] },
  },
  {
    path: '/services/forum/:id/:at?',
    component: () => import('./TopicPage.vue'),
    props: true,
    meta: { words: ['study'] },
  },
] satisfies RouteRecordRaw[]
