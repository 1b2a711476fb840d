import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/activities/venues',
    component: () => import('./Venues.vue'),
    meta: { words: ['activity', 'tables'] },
  },
  {
    path: '/activities/venues/:id',
    component: () => import('./Venue.vue'),
    props: true,
    meta: { words: ['activity'] },
  },
  {
    path: '/activities/circle/:node',
    component: () => import('./Circle.vue'),
    props: true,
    meta: { words: ['activity'] },
  },
] satisfies RouteRecordRaw[]
