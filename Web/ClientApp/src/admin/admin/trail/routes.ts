import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/admin/audit',
    component: () => import('./Trail.vue'),
    meta: {
      admin: { order: 70, zh: '审计', en: 'Audit', duty: 'audit' },
      words: ['data', 'month', 'training'],
    },
  },
] satisfies RouteRecordRaw[]
