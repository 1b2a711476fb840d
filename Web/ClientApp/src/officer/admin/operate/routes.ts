import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/operate',
    name: 'operate',
    component: () => import('./Operate.vue'),
    meta: {
      officer: true,
      tile: {
        order: 99,
        root: true,
        zh: ['系统运行', '连接、会场和消息渠道的实时状况'],
        en: ['Operations', 'Connections, rooms and message channels, live'],
      },
    },
  },
] satisfies RouteRecordRaw[]
