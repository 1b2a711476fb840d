import type { RouteRecordRaw } from 'vue-router'
import { isChat } from '@/shared/live/ids'

export default [
  {
    path: '/room/:id/:at?',
    name: 'room',
    component: () => import('./Room.vue'),
    props: true,
    // A chat is a room with a page of its own.
    beforeEnter: (to) => (isChat(String(to.params.id)) ? to.path.replace('/room/', '/chat/') : true),
    meta: { full: true },
  },
] satisfies RouteRecordRaw[]
