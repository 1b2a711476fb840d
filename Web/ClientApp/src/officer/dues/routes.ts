import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/dues',
    component: () => import('./Desk.vue'),
    meta: {
      words: ['funds', 'tables'],
      officer: true,
      posts: ['finance'],
      tile: {
        order: 55,
        zh: ['党费', '待办、现金、基数和欠交'],
        en: ['Dues', 'Worklist, cash, bases and arrears'],
      },
    },
  },
  {
    path: '/org/dues-policy',
    component: () => import('./Policy.vue'),
    meta: {
      words: ['funds'],
      officer: true,
      tile: {
        order: 59,
        root: true,
        zh: ['党费规定', '标准、上缴比例和汇率'],
        en: ['Dues policy', 'Amounts, remittance and exchange rates'],
      },
    },
  },
] satisfies RouteRecordRaw[]
