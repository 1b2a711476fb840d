import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/invite',
    name: 'org-invite',
    component: () => import('./Invite.vue'),
    meta: {
      words: ['join'],
      officer: true,
      tile: {
        order: 52,
        zh: ['邀请加入', '发到群里的二维码、每人一张的邀请单'],
        en: ['Invitations', 'One QR code for the group chat, or a slip for each person'],
      },
    },
  },
] satisfies RouteRecordRaw[]
