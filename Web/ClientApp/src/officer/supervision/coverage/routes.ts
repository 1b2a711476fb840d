import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/coverage',
    name: 'coverage',
    component: () => import('./Coverage.vue'),
    meta: {
      officer: true,
      words: ['tree'],
      tile: {
        order: 113,
        zh: ['覆盖与走访', '有效覆盖、空白清单、指导员、我联系的企业'],
        en: ['Coverage and visits', 'Effective coverage, gap lists, instructors, my enterprises'],
      },
    },
  },
  {
    path: '/org/instructors',
    name: 'instructors',
    component: () => import('./Instructors.vue'),
    meta: { officer: true, words: ['tree', 'offices', 'find'] },
  },
  {
    path: '/org/visits',
    name: 'visits',
    component: () => import('./Visits.vue'),
    meta: { officer: true, words: ['tree'] },
  },
  {
    path: '/org/coverage-policy',
    name: 'coverage-policy',
    component: () => import('./Policy.vue'),
    meta: { officer: true, words: ['tree'] },
  },
] satisfies RouteRecordRaw[]
