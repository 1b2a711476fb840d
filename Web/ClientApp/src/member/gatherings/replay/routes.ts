import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/replay/:id',
    component: () => import('./Replay.vue'),
    props: true,
    meta: { words: ['stage'] },
  },
] satisfies RouteRecordRaw[]
