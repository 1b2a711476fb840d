import type { RouteRecordRaw } from 'vue-router'
import Loading from '@/shared/components/Loading.vue'
import { useSession } from '@/shared/stores/session'

export default [
  {
    path: '/branch/:id',
    name: 'branch',
    component: () => import('./Branch.vue'),
    props: true,
    // What members founded has a page of its own, which shows this one inside.
    beforeEnter: (to) => (/^[vl]-/.test(String(to.params.id)) ? `/groups/${String(to.params.id)}` : true),
    meta: { words: ['club', 'chat'] },
  },
  {
    path: '/branch',
    component: Loading,
    beforeEnter() {
      const node = useSession().me?.branch
      return node ? `/branch/${node}` : '/find'
    },
  },
] satisfies RouteRecordRaw[]
