import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/services/suggest',
    component: () => import('./Suggestions.vue'),
    meta: {
      words: ['cases'],
      entry: {
        order: 60,
        zh: ['建议', '有人负责，15 个工作日内答复'],
        en: ['Suggest', 'Its owner answers within 15 working days'],
      },
    },
  },
] satisfies RouteRecordRaw[]
