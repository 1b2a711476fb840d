import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/tree/:id?',
    name: 'tree',
    component: () => import('./Tree.vue'),
    props: true,
    meta: { officer: true, split: true },
  },
] satisfies RouteRecordRaw[]
