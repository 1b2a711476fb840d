import type { RouteRecordRaw } from 'vue-router'

export default [
  { path: '/hall', component: () => import('./Screen.vue'), meta: { bare: true, open: true } },
  {
    path: '/hall/:id',
    name: 'hall',
    component: () => import('./Hall.vue'),
    props: true,
    meta: { bare: true },
  },
  { path: '/check-in/:id', component: () => import('./CheckIn.vue'), props: true, meta: { open: true } },
] satisfies RouteRecordRaw[]
