import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/coverage',
    name: 'coverage',
    component: () => import('./Coverage.vue'),
    meta: { officer: true, words: ['tree'] },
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
