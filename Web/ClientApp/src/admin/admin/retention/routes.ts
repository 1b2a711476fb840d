import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/admin/retention',
    component: () => import('./Retention.vue'),
    meta: { admin: { order: 65, zh: '数据保留', en: 'Retention', duty: 'system' } },
  },
] satisfies RouteRecordRaw[]
