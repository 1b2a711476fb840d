import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/activities/volunteering',
    component: () => import('./Volunteering.vue'),
    meta: { words: ['activity', 'month'] },
  },
  { path: '/activities/volunteering/:id', component: () => import('./Certificate.vue'), props: true },
] satisfies RouteRecordRaw[]
