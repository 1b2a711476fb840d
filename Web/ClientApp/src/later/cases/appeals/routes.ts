import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/services/appeal',
    component: () => import('./Decisions.vue'),
    meta: {
      words: ['cases'],
      entry: {
        order: 40,
        zh: ['申诉', '对关于你的决定不服，请上级复查'],
        en: ['Appeal', 'Have the level above review a decision about you'],
      },
    },
  },
] satisfies RouteRecordRaw[]
