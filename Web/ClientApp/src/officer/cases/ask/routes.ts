import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/desk',
    name: 'desk',
    component: () => import('./Desk.vue'),
    meta: {
      officer: true,
      tile: {
        order: 20,
        zh: ['咨询答复', '党员的提问，等得最久的在前'],
        en: ['Consultations', 'Questions of members, longest wait first'],
      },
    },
  },
  { path: '/org/desk-duty', component: () => import('./Duty.vue'), meta: { officer: true } },
] satisfies RouteRecordRaw[]
