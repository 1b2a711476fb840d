import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/me/life',
    component: () => import('./Life.vue'),
    meta: { link: { order: 11, zh: '我的组织生活', en: 'My organisational life' } },
  },
] satisfies RouteRecordRaw[]
