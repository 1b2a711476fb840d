import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/filings',
    name: 'filings',
    component: () => import('./Filings.vue'),
    meta: {
      officer: true,
      words: ['month'],
      tile: {
        order: 125,
        zh: ['备案', '收到的每月参与情况和转接，只有合计'],
        en: ['Filings', 'Months and transfers that were filed with you, as sums'],
      },
    },
  },
] satisfies RouteRecordRaw[]
