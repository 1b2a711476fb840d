import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/admin/channels',
    component: () => import('./Channels.vue'),
    meta: { admin: { order: 20, zh: '渠道', en: 'Channels' }, words: ['notices'] },
  },
] satisfies RouteRecordRaw[]
