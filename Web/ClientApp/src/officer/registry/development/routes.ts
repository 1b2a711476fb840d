import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/development',
    name: 'org-development',
    component: () => import('./Board.vue'),
    meta: {
      words: ['offices', 'find', 'votes'],
      officer: true,
      tile: {
        order: 60,
        zh: ['发展党员', '从申请到转正，到期和逾期的在前'],
        en: ['Development', 'From application to conversion, what is due first'],
      },
    },
  },
] satisfies RouteRecordRaw[]
