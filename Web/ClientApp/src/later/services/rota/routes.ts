import type { RouteRecordRaw } from 'vue-router'

export default [
  { path: '/services/duty', component: () => import('./AgencyDuty.vue'), meta: { open: true } },
] satisfies RouteRecordRaw[]
