import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/password',
    name: 'password',
    component: () => import('./Password.vue'),
  },
  { path: '/forgot', name: 'forgot', component: () => import('./Forgot.vue'), meta: { open: true } },
] satisfies RouteRecordRaw[]
