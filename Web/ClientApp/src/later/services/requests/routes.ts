import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/services/requests',
    component: () => import('./Directory.vue'),
    meta: {
      words: ['cases'],
      entry: {
        order: 10,
        zh: ['办事', '写一次，由组织替你找各个部门'],
        en: ['Service desk', 'Write once, and we go to the agencies for you'],
      },
    },
  },
  {
    path: '/services/agency',
    component: () => import('./AgencyPage.vue'),
    meta: { open: true, words: ['cases'] },
  },
] satisfies RouteRecordRaw[]
