import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/admin/accounts',
    component: () => import('./Accounts.vue'),
    meta: { admin: { order: 40, zh: '账号', en: 'Accounts', duty: 'security' } },
  },
] satisfies RouteRecordRaw[]
