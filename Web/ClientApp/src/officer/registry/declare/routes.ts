import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/declarations',
    name: 'org-declarations',
    component: () => import('./Waiting.vue'),
    meta: {
      words: ['find'],
      officer: true,
      tile: {
        order: 30,
        zh: ['身份申报', '还没有组织的人，等待受理'],
        en: ['People to place', 'People without an organisation who wait for an answer'],
      },
    },
  },
] satisfies RouteRecordRaw[]
