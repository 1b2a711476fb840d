import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/invite',
    name: 'org-invite',
    component: () => import('./Invite.vue'),
    meta: { words: ['join'], officer: true },
  },
] satisfies RouteRecordRaw[]
