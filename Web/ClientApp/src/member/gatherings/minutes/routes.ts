import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/minutes/:id',
    name: 'minutes',
    component: () => import('./Minutes.vue'),
    props: true,
    meta: { words: ['votes'] },
  },
  {
    path: '/decisions',
    component: () => import('./Decisions.vue'),
    meta: { link: { order: 40, zh: '党务公开', en: 'Committee decisions', under: 'branch' } },
  },
] satisfies RouteRecordRaw[]
