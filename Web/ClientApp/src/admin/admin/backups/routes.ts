import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/admin/backups',
    component: () => import('./Backups.vue'),
    meta: { admin: { order: 60, zh: '备份与升级', en: 'Backup and upgrade', duty: 'system' } },
  },
] satisfies RouteRecordRaw[]
