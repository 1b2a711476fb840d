import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/assessment',
    component: () => import('./Assessment.vue'),
    meta: { officer: true },
  },
  {
    path: '/org/assessment/:id',
    component: () => import('./Assessment.vue'),
    props: true,
    meta: { officer: true },
  },
  { path: '/org/criteria', component: () => import('./Criteria.vue'), meta: { officer: true } },
  {
    path: '/org/sector-scores/:id',
    component: () => import('./Sector.vue'),
    props: true,
    meta: { officer: true },
  },
  { path: '/org/audits', component: () => import('./Audits.vue'), meta: { officer: true } },
  { path: '/org/audits/:id', component: () => import('./Audit.vue'), props: true, meta: { officer: true } },
] satisfies RouteRecordRaw[]
