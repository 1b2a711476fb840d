import type { RouteRecordRaw } from 'vue-router'

export default [
  { path: '/org/settings', component: () => import('./Parts.vue'), meta: { officer: true } },
  { path: '/org/policies', component: () => import('./Policies.vue'), meta: { officer: true } },
] satisfies RouteRecordRaw[]
