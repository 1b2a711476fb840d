import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/services/forum',
    component: () => import('./Topics.vue'),
    meta: {
      words: ['cases'],
      entry: {
        order: 70,
        zh: ['讨论', '发起一个话题，或者接着大家的说'],
        en: ['Forum', 'Open a topic, or join one'],
      },
    },
  },
  {
    path: '/services/forum/:id/:at?',
    component: () => import('./TopicPage.vue'),
    props: true,
    meta: { words: ['study'] },
  },
] satisfies RouteRecordRaw[]
