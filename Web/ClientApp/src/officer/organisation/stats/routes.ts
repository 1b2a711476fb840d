import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/stats/:id?',
    name: 'stats',
    component: () => import('./Stats.vue'),
    props: true,
    meta: {
      officer: true,
      words: ['ask'],
      tile: {
        order: 80,
        zh: ['组织统计', '党员与党组织的构成、覆盖和变化，实时汇总'],
        en: ['Statistics', 'Members and organisations, composition, coverage and change, live'],
      },
    },
  },
] satisfies RouteRecordRaw[]
