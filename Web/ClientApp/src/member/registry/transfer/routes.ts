import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/transfer',
    name: 'transfers',
    component: () => import('./Own.vue'),
  },
  { path: '/transfer/new', name: 'transfer-new', component: () => import('./Start.vue') },
  {
    path: '/transfer/:id',
    name: 'transfer',
    component: () => import('./Case.vue'),
    props: true,
  },
  { path: '/card/new', name: 'card-new', component: () => import('./CardAsk.vue') },
  {
    path: '/card/:id',
    name: 'card',
    component: () => import('./CardPage.vue'),
    props: true,
  },
] satisfies RouteRecordRaw[]
