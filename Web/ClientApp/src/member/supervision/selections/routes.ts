import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/selections',
    component: () => import('./Vacancies.vue'),
    meta: { open: true, link: { order: 24, zh: '书记选聘', en: 'Vacancies' } },
  },
] satisfies RouteRecordRaw[]
