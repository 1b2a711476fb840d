import type { RouteRecordRaw } from 'vue-router'

export default [
  { path: '/second-step', component: () => import('./SecondStep.vue'), meta: { open: true } },
] satisfies RouteRecordRaw[]
