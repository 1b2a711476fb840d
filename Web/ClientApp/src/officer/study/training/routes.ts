import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/hours',
    component: () => import('./BranchMonth.vue'),
    meta: { officer: true },
  },
  {
    path: '/org/classes',
    component: () => import('./Classes.vue'),
    meta: { officer: true },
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
