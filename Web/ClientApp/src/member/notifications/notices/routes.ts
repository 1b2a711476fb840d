import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/me/notices',
    name: 'notices',
    component: () => import('./NoticesPage.vue'),
  },
] satisfies RouteRecordRaw[]
