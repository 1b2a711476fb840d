import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/admin/disclosures',
    component: () => import('./Disclosures.vue'),
    meta: { admin: { order: 67, zh: '举报总数', en: 'Reports' }, words: ['sealed'] },
  },
] satisfies RouteRecordRaw[]
