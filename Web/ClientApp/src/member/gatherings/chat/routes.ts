import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/chat/:id/:at?',
    name: 'chat',
    component: () => import('./Chat.vue'),
    props: true,
    meta: { full: true, words: ['lessons', 'suggestions'] },
  },
] satisfies RouteRecordRaw[]
