import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/admin/tokens',
    component: () => import('./Tokens.vue'),
    meta: {
      admin: { order: 50, zh: '令牌与回调', en: 'Tokens and webhooks', duty: 'security' },
      words: ['programs'],
    },
  },
] satisfies RouteRecordRaw[]
