import type { RouteRecordRaw } from 'vue-router'

// The code stands behind #, so that no log has it.
export default [
  { path: '/join', name: 'join', component: () => import('./Slip.vue'), meta: { open: true, bare: true } },
  {
    path: '/join/group',
    name: 'join-group',
    component: () => import('./Group.vue'),
    meta: { open: true, bare: true },
  },
] satisfies RouteRecordRaw[]
