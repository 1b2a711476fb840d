import type { RouteRecordRaw } from 'vue-router'

// The pages themselves are in `src/later/services`.
export default [
  {
    path: '/activities',
    redirect: '/activities/all',
    meta: {
      link: { order: 41, zh: '活动 · 场地 · 项目', en: 'Activities, venues, projects', under: 'branch' },
    },
  },
] satisfies RouteRecordRaw[]
