import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/minutes/:id',
    name: 'minutes',
    component: () => import('./Minutes.vue'),
    props: true,
    meta: { words: ['votes'] },
  },
  {
    path: '/decisions',
    component: () => import('./Decisions.vue'),
    meta: { words: ['work'] },
  },
] satisfies RouteRecordRaw[]
