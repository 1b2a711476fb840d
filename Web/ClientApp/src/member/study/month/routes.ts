import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/me/month',
    name: 'month',
    component: () => import('./Month.vue'),
    meta: { words: ['study', 'lessons', 'training'] },
  },
] satisfies RouteRecordRaw[]
