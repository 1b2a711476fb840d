import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/me/account',
    name: 'account',
    component: () => import('./Account.vue'),
    meta: { link: { order: 45, zh: '登录与安全', en: 'Sign-in and security' } },
  },
] satisfies RouteRecordRaw[]
