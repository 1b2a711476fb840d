import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/me/programs',
    component: () => import('./ProgramsPage.vue'),
    meta: { link: { order: 55, zh: '日历与令牌', en: 'Calendar and tokens' } },
  },
] satisfies RouteRecordRaw[]
