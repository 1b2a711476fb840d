import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/cases/:id?',
    name: 'caseDesk',
    component: () => import('./Desk.vue'),
    props: true,
    meta: { officer: true, split: true, words: ['agencies'] },
  },
  { path: '/org/case-limits', component: () => import('./Limits.vue'), meta: { officer: true } },
] satisfies RouteRecordRaw[]
