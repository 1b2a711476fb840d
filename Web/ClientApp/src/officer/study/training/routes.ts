import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/hours',
    component: () => import('./BranchMonth.vue'),
    meta: {
      officer: true,
      tile: {
        order: 121,
        zh: ['学时月报', '当月的组织生活，学时还不够的党员'],
        en: ['Monthly hours', 'The month’s sessions, and members who are short of hours'],
      },
    },
  },
  {
    path: '/org/classes',
    component: () => import('./Classes.vue'),
    meta: {
      officer: true,
      tile: {
        order: 122,
        zh: ['培训管理', '培训班、网络课程、基地和证书'],
        en: ['Class desk', 'Classes, online courses, bases and certificates'],
      },
    },
  },
  {
    path: '/org/classes/edit/:id?',
    component: () => import('./ClassForm.vue'),
    props: true,
    meta: { officer: true, words: ['study'] },
  },
  {
    path: '/org/classes/:id',
    component: () => import('./ClassDesk.vue'),
    props: true,
    meta: { officer: true },
  },
  {
    path: '/org/classes/:id/code',
    component: () => import('./HallCode.vue'),
    props: true,
    meta: { officer: true, bare: true },
  },
] satisfies RouteRecordRaw[]
