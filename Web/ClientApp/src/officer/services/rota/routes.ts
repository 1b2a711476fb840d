import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/rota',
    component: () => import('./Rota.vue'),
    meta: {
      officer: true,
      posts: ['operations'],
      tile: {
        order: 124,
        zh: ['值班与场地', '部门轮流值班和预约，场地审批，十五分钟服务圈'],
        en: ['Duty and venues', 'The agencies’ rota and appointments, venues, and the 15-minute circle'],
      },
    },
  },
] satisfies RouteRecordRaw[]
