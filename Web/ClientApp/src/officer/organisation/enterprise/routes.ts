import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/enterprises/:id?',
    name: 'enterprises',
    component: () => import('./Enterprises.vue'),
    props: true,
    meta: { split: true, officer: true, words: ['tree', 'coverage', 'contacts', 'selections', 'study'] },
  },
] satisfies RouteRecordRaw[]
