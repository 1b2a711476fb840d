import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/me/notices',
    name: 'notices',
    component: () => import('./NoticesPage.vue'),
    meta: { link: { order: 40, zh: '通知', en: 'Notifications' } },
  },
] satisfies RouteRecordRaw[]
