import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/elections',
    component: () => import('./OwnElections.vue'),
    meta: { words: ['posts', 'evaluations'] },
  },
  {
    path: '/elections/:id',
    component: () => import('./ElectionPage.vue'),
    props: true,
    meta: { words: ['votes'] },
  },
] satisfies RouteRecordRaw[]
