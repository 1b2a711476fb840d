import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/services',
    component: () => import('./Services.vue'),
    meta: { link: { order: 19, zh: '诉求与服务', en: 'Requests and services' } },
  },
] satisfies RouteRecordRaw[]
