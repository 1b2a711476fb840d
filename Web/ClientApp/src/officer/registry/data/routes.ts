import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/import',
    name: 'import',
    component: () => import('./Import.vue'),
    meta: {
      officer: true,
      words: ['tables', 'tree'],
      tile: {
        order: 140,
        zh: ['导入名册', '组织和党员，先检查后写入'],
        en: ['Import rolls', 'Organisations and people, checked before they are written'],
      },
    },
  },
  {
    path: '/org/export',
    name: 'export',
    component: () => import('./Export.vue'),
    meta: {
      officer: true,
      tile: {
        order: 150,
        zh: ['导出名册', '原样可再导入的表格'],
        en: ['Export rolls', 'Tables that can be imported again as they are'],
      },
    },
  },
  {
    path: '/org/audit',
    name: 'audit',
    component: () => import('./Audit.vue'),
    // A detail names states and steps of transfers and of development too.
    meta: {
      officer: true,
      tile: {
        order: 160,
        zh: ['审计记录', '谁做了什么、看了哪份名单'],
        en: ['Audit', 'Who did what and looked at which list'],
      },
      words: ['transfer', 'development', 'month', 'training'],
    },
  },
  {
    path: '/org/corrections',
    name: 'corrections',
    component: () => import('./Corrections.vue'),
    meta: {
      officer: true,
      words: ['month', 'training'],
      tile: {
        order: 40,
        zh: ['更正申请', '党员说有误的资料，逐项办理'],
        en: ['Corrections', 'What members say is wrong, one by one'],
      },
    },
  },
] satisfies RouteRecordRaw[]
