import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/admin/jobs',
    component: () => import('./Jobs.vue'),
    meta: { admin: { order: 62, zh: '后台任务', en: 'Background jobs', duty: 'system' } },
  },
] satisfies RouteRecordRaw[]
