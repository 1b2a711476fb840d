import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/posts/:id',
    component: () => import('./PostPage.vue'),
    props: true,
    meta: { words: ['elections'] },
  },
] satisfies RouteRecordRaw[]
