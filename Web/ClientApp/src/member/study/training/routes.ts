import type { RouteRecordRaw } from 'vue-router'

export default [
  { path: '/study/training', component: () => import('./Training.vue') },
  { path: '/study/classes/:id', component: () => import('./ClassPage.vue'), props: true },
  { path: '/study/bases/:id', component: () => import('./BasePage.vue'), props: true },
] satisfies RouteRecordRaw[]
