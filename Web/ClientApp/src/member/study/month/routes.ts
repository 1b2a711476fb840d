import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/me/month',
    name: 'month',
    component: () => import('./Month.vue'),
    meta: { link: { order: 18, zh: '我的学习', en: 'My month' }, words: ['study', 'lessons', 'training'] },
  },
] satisfies RouteRecordRaw[]
