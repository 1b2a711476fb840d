import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/enterprises/:id?',
    name: 'enterprises',
    component: () => import('./Enterprises.vue'),
    props: true,
    meta: {
      split: true,
      officer: true,
      tile: {
        order: 110,
        zh: ['企业登记', '申报党员、组建建议、企业席位'],
        en: ['Enterprises', 'Declared members, what the rules suggest, seats'],
      },
      words: ['tree', 'coverage', 'contacts', 'selections', 'study'],
    },
  },
] satisfies RouteRecordRaw[]
