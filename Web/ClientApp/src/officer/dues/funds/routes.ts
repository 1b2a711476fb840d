import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/funds',
    component: () => import('./Funds.vue'),
    meta: {
      words: ['dues'],
      officer: true,
      posts: ['finance'],
      tile: {
        order: 57,
        zh: ['经费', '余额、收支、对账和结账'],
        en: ['Funds', 'Balances, spending, statements and closing'],
      },
    },
  },
] satisfies RouteRecordRaw[]
