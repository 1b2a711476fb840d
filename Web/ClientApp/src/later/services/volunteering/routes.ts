import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/activities/volunteering',
    component: () => import('./Volunteering.vue'),
    meta: { tab: { order: 4, zh: '志愿', en: 'Volunteering' }, words: ['activity', 'month'] },
  },
  { path: '/activities/volunteering/:id', component: () => import('./Certificate.vue'), props: true },
] satisfies RouteRecordRaw[]
