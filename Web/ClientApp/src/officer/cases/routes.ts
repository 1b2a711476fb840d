import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/cases/:id?',
    name: 'caseDesk',
    component: () => import('./Desk.vue'),
    props: true,
    meta: {
      officer: true,
      split: true,
      words: ['agencies'],
      tile: {
        order: 19,
        zh: ['诉求办理', '办事、申诉、调解和建议，最早到期的在前'],
        en: ['Cases', 'Requests, appeals, mediations and suggestions, earliest deadline first'],
      },
    },
  },
  { path: '/org/case-limits', component: () => import('./Limits.vue'), meta: { officer: true } },
] satisfies RouteRecordRaw[]
