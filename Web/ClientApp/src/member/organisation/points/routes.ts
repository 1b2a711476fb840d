import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/points',
    name: 'points',
    component: () => import('./Points.vue'),
    meta: { link: { order: 5, zh: '积分', en: 'Points' } },
  },
] satisfies RouteRecordRaw[]
