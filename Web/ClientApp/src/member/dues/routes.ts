import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/me/dues',
    component: () => import('./Dues.vue'),
  },
  { path: '/me/dues/:id', component: () => import('./Receipt.vue'), props: true },
  { path: '/pay', component: () => import('./PayByLink.vue'), meta: { open: true } },
  { path: '/pay-in-wechat', component: () => import('./PayInWeChat.vue'), meta: { open: true } },
  {
    path: '/branch/funds',
    component: () => import('./Report.vue'),
  },
] satisfies RouteRecordRaw[]
