import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/services/mediation',
    component: () => import('./Mediations.vue'),
    meta: {
      words: ['cases'],
      entry: {
        order: 50,
        zh: ['调解', '有了纠纷，请组织居中说和，自愿、免费'],
        en: ['Mediation', 'Free, voluntary help in settling a dispute'],
      },
    },
  },
] satisfies RouteRecordRaw[]
