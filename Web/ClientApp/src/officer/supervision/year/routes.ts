import type { RouteRecordRaw } from 'vue-router'

const meta = { officer: true }

export default [
  {
    path: '/org/year/:id?',
    component: () => import('./Year.vue'),
    props: true,
    meta: {
      officer: true,
      tile: {
        order: 11,
        zh: ['年度', '全年任务完成情况，所属支部，未参加的党员'],
        en: ['The year', 'Duties by period, the branches below, members not seen'],
      },
    },
  },
  { path: '/org/year/:id/:duty', component: () => import('./People.vue'), props: true, meta },
  {
    path: '/org/unseen/:id',
    component: () => import('./Unseen.vue'),
    props: true,
    meta: { officer: true, words: ['transfer', 'leavers'] },
  },
  { path: '/org/duty-policy', component: () => import('./Policy.vue'), meta },
] satisfies RouteRecordRaw[]
