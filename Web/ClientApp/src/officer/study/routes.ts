import type { RouteRecordRaw } from 'vue-router'

// Not marked `officer`: the leader of a virtual branch publishes too, without a post in the tree.
export default [
  {
    path: '/org/study',
    name: 'org-study',
    component: () => import('./Desk.vue'),
    meta: {
      posts: ['publicist'],
      tile: {
        order: 26,
        zh: ['内容台', '编写、审核和发布每周学习'],
        en: ['Content desk', 'Write, review and release the weekly reading'],
      },
    },
  },
  {
    path: '/org/study/:id',
    name: 'org-study-item',
    component: () => import('./Work.vue'),
    props: true,
  },
] satisfies RouteRecordRaw[]
