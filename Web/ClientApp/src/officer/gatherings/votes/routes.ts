import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/voting',
    name: 'org-voting',
    component: () => import('./Voting.vue'),
    meta: {
      words: ['offices', 'find'],
      officer: true,
      tile: {
        order: 56,
        zh: ['表决规则', '手机投票许可、不计入应到的党员、会议政策'],
        en: ['Voting rules', 'Phone ballots, exclusions and the meeting policy'],
      },
    },
  },
  {
    path: '/org/late-entry',
    name: 'org-late-entry',
    component: () => import('./LateEntry.vue'),
    meta: {
      words: ['offices'],
      officer: true,
      tile: {
        order: 58,
        zh: ['事后录入', '补录线下召开的会议和表决'],
        en: ['Enter a past meeting', 'Attendance and votes of a meeting held on paper'],
      },
    },
  },
] satisfies RouteRecordRaw[]
