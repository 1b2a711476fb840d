import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/evaluations/:id',
    component: () => import('./EvaluationPage.vue'),
    props: true,
    meta: { words: ['elections'] },
  },
] satisfies RouteRecordRaw[]
