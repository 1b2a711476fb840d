import type { RouteRecordRaw } from 'vue-router'

const component = () => import('./Participation.vue')

export default [
  {
    path: '/org/participation',
    component,
    meta: { officer: true, posts: ['clerk'], keepsScroll: true },
  },
  // The leader of a virtual branch is no officer, and has none of the officers' places.
  { path: '/groups/:id/participation', component, props: true, meta: { keepsScroll: true } },
] satisfies RouteRecordRaw[]
