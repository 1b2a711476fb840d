import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/elections',
    name: 'org-elections',
    component: () => import('./Elections.vue'),
    meta: { words: ['posts', 'evaluations', 'offices'], officer: true },
  },
  {
    path: '/org/approvals',
    name: 'org-approvals',
    component: () => import('./Approvals.vue'),
    meta: { words: ['org'], officer: true },
  },
] satisfies RouteRecordRaw[]
