import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/find',
    name: 'find',
    component: () => import('./Find.vue'),
    meta: {
      link: { order: 39, zh: '找组织', en: 'Find an organisation', under: 'branch' },
      words: ['declare'],
    },
  },
  {
    path: '/find/:id',
    name: 'place',
    component: () => import('./Place.vue'),
    props: true,
  },
] satisfies RouteRecordRaw[]
