import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/members',
    name: 'org-members',
    component: () => import('./Members.vue'),
    meta: { split: true, words: ['offices', 'development', 'meetings'], officer: true },
  },
  {
    path: '/org/birthdays',
    name: 'org-birthdays',
    component: () => import('./Birthdays.vue'),
    meta: { words: ['offices', 'development'], officer: true },
  },
] satisfies RouteRecordRaw[]
