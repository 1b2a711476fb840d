import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/me/work',
    component: () => import('./Work.vue'),
    meta: { link: { order: 23, zh: '岗位、成果与公开', en: 'Job, results and bulletins' } },
  },
] satisfies RouteRecordRaw[]
