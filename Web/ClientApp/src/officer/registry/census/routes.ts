import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/census/:id?',
    name: 'censuses',
    component: () => import('./Censuses.vue'),
    props: true,
    meta: {
      split: true,
      officer: true,
      tile: {
        order: 90,
        zh: ['组织关系摸排', '请每位党员说明组织关系，核对名册'],
        en: ['Membership census', 'Ask every member where they are registered, and check the register'],
      },
    },
  },
] satisfies RouteRecordRaw[]
