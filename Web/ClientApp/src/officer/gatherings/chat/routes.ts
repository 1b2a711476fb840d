import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/chats',
    name: 'chatMatters',
    component: () => import('./Matters.vue'),
    meta: {
      officer: true,
      tile: {
        order: 25,
        zh: ['群聊举报', '下级负责人被举报的消息，和成员的申诉'],
        en: ['Flags in chats', 'Messages of leaders below that were flagged, and appeals'],
      },
    },
  },
] satisfies RouteRecordRaw[]
