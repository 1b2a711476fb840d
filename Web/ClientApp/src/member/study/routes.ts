import type { RouteRecordRaw } from 'vue-router'

export default [
  { path: '/study', name: 'study', component: () => import('./Study.vue'), meta: { words: ['lessons'] } },
  { path: '/study/quiz', name: 'study-quiz', component: () => import('./QuizPage.vue') },
  { path: '/study/articles', name: 'study-articles', component: () => import('./Articles.vue') },
  {
    path: '/study/choices',
    name: 'study-choices',
    component: () => import('./Choices.vue'),
  },
  { path: '/study/studios/:id', name: 'study-studio', component: () => import('./Studio.vue'), props: true },
  {
    path: '/study/:id/:at?',
    name: 'study-item',
    component: () => import('./Item.vue'),
    props: true,
    meta: { ownHeader: true, words: ['lessons'] },
  },
] satisfies RouteRecordRaw[]
