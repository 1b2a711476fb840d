import type { RouteRecordRaw } from 'vue-router'
// Its words stand with those of the other kinds of case.
import '@/later'

export default [
  {
    path: '/org/peers',
    component: () => import('@/later/cases/peers/Peers.vue'),
    meta: {
      officer: true,
      words: ['cases'],
      tile: {
        order: 19.5,
        role: 'secretary',
        zh: ['书记找书记', '找能互相帮忙的书记，一起办一件事'],
        en: ['Find a secretary', 'Find a secretary to solve something with'],
      },
    },
  },
] satisfies RouteRecordRaw[]
