import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/virtual',
    name: 'supervised',
    component: () => import('./Supervised.vue'),
    meta: { officer: true },
  },
  {
    path: '/org/texts',
    name: 'org-texts',
    component: () => import('./Texts.vue'),
    meta: { officer: true },
  },
] satisfies RouteRecordRaw[]
