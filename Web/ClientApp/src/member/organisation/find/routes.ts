import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/find',
    name: 'find',
    component: () => import('./Find.vue'),
    meta: { words: ['declare'] },
  },
  {
    path: '/find/:id',
    name: 'place',
    component: () => import('./Place.vue'),
    props: true,
  },
] satisfies RouteRecordRaw[]
