import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/me/data',
    name: 'my-data',
    component: () => import('./MyData.vue'),
    meta: { link: { order: 60, zh: '我的数据', en: 'My data' }, words: ['month', 'training'] },
  },
] satisfies RouteRecordRaw[]
