import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/elections',
    component: () => import('./OwnElections.vue'),
    meta: {
      words: ['posts', 'evaluations'],
      link: { under: 'branch', order: 25, zh: '选举与评议', en: 'Elections and evaluation' },
    },
  },
  {
    path: '/elections/:id',
    component: () => import('./ElectionPage.vue'),
    props: true,
    meta: { words: ['votes'] },
  },
] satisfies RouteRecordRaw[]
