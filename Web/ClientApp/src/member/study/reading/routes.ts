import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/me/reading',
    name: 'reading',
    component: () => import('./Reading.vue'),
    meta: { link: { order: 22, zh: '我的阅读时间', en: 'My reading time' } },
  },
] satisfies RouteRecordRaw[]
