import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/elections',
    name: 'org-elections',
    component: () => import('./Elections.vue'),
    meta: {
      words: ['posts', 'evaluations', 'offices'],
      officer: true,
      tile: {
        order: 71,
        zh: ['选举与评议', '换届、岗位竞选和民主评议'],
        en: ['Elections and evaluation', 'Elect the committee, fill posts, evaluate members'],
      },
    },
  },
  {
    path: '/org/approvals',
    name: 'org-approvals',
    component: () => import('./Approvals.vue'),
    meta: {
      words: ['org'],
      officer: true,
      tile: {
        order: 72,
        zh: ['下级报批', '候选人、选举结果和发展党员'],
        en: ['Approvals', 'Candidates, results and admissions from below'],
      },
    },
  },
] satisfies RouteRecordRaw[]
