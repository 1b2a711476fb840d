import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/offices',
    name: 'org-offices',
    component: () => import('./Offices.vue'),
    meta: {
      words: ['rights', 'find', 'contacts'],
      officer: true,
      tile: {
        order: 70,
        zh: ['职务与任期', '谁任什么职，任期何时届满'],
        en: ['Offices and terms', 'Who holds what, and which terms end soon'],
      },
    },
  },
] satisfies RouteRecordRaw[]
