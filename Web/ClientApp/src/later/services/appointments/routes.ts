import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/services/appointments',
    component: () => import('./Appointments.vue'),
    meta: {
      entry: {
        order: 20,
        zh: ['预约', '部门来值班，约个时间当面办'],
        en: ['Appointments', 'Book a time with the agency on duty'],
      },
    },
  },
  { path: '/services/appointments/:id', component: () => import('./Day.vue'), props: true },
] satisfies RouteRecordRaw[]
