import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/desk',
    name: 'desk',
    component: () => import('./Desk.vue'),
    meta: { officer: true },
  },
  { path: '/org/desk-duty', component: () => import('./Duty.vue'), meta: { officer: true } },
] satisfies RouteRecordRaw[]
