import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/tree/:id?',
    name: 'tree',
    component: () => import('./Tree.vue'),
    props: true,
    meta: {
      officer: true,
      split: true,
      tile: {
        order: 100,
        zh: ['组织树', '新建、改名、移动、合并，查看沿革'],
        en: ['Organisation tree', 'Found, rename, move, merge; see the history'],
      },
    },
  },
] satisfies RouteRecordRaw[]
