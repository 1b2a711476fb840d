import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/services/appointments',
    component: () => import('./Appointments.vue'),
  },
  { path: '/services/appointments/:id', component: () => import('./Day.vue'), props: true },
] satisfies RouteRecordRaw[]
