import type { RouteRecordRaw } from 'vue-router'
// Its words stand with those of the other kinds of case.
import '@/later'

export default [
  {
    path: '/org/peers',
    component: () => import('@/later/cases/peers/Peers.vue'),
    meta: { officer: true, words: ['cases'] },
  },
] satisfies RouteRecordRaw[]
