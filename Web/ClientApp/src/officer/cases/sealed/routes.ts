import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/sealed',
    component: () => import('./Sealed.vue'),
    meta: {
      officer: true,
      tile: {
        order: 62,
        zh: ['举报办理', '先输入口令'],
        en: ['Confidential reports', 'Asks for your passphrase first'],
        role: 'discipline',
      },
    },
  },
  {
    path: '/org/report-policy',
    component: () => import('./Policy.vue'),
    meta: {
      officer: true,
      tile: {
        order: 155,
        zh: ['举报规定', '送达间隔、保存年限和季度总数'],
        en: ['Rules for reports', 'Delivery, how long they are kept, and the quarterly total'],
        root: true,
      },
    },
  },
] satisfies RouteRecordRaw[]
