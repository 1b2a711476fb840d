import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/volunteering',
    component: () => import('./Stints.vue'),
    meta: {
      officer: true,
      posts: ['operations'],
      words: ['activity', 'volunteering'],
      tile: {
        order: 123,
        zh: ['活动与志愿服务', '活动和项目，确认志愿服务，每年的定额'],
        en: ['Activities and volunteering', 'Activities, projects, stints to confirm and the yearly quota'],
      },
    },
  },
] satisfies RouteRecordRaw[]
