import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/me/rights',
    name: 'rights',
    component: () => import('./RightsPage.vue'),
    meta: { link: { order: 10, zh: '我的权利', en: 'My rights' }, words: ['development', 'notices'] },
  },
  {
    path: '/me/privacy',
    name: 'privacy',
    component: () => import('./Privacy.vue'),
    meta: { link: { order: 50, zh: '身份公开范围', en: 'Who sees me' } },
  },
] satisfies RouteRecordRaw[]
