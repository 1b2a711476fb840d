import type { RouteRecordRaw } from 'vue-router'

export default [
  { path: '/services/cases/:id', name: 'case', component: () => import('./CasePage.vue'), props: true },
  { path: '/services/code', component: () => import('./CodePage.vue'), meta: { open: true } },
] satisfies RouteRecordRaw[]
