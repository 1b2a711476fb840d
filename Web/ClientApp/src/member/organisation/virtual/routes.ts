import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/groups',
    name: 'groups',
    component: () => import('./Mine.vue'),
  },
  {
    path: '/groups/new/:kind(virtual|life)',
    name: 'found',
    component: () => import('./Found.vue'),
    props: true,
  },
  {
    path: '/groups/find',
    name: 'find-groups',
    component: () => import('./Register.vue'),
    props: { groups: true },
  },
  {
    path: '/groups/:id',
    name: 'group',
    component: () => import('./Group.vue'),
    props: true,
    meta: { words: ['ask', 'branch', 'club'] },
  },
  {
    path: '/groups/:id/members',
    name: 'group-members',
    component: () => import('./Members.vue'),
    props: true,
  },
  {
    path: '/register',
    name: 'register',
    component: () => import('./Register.vue'),
    meta: { open: true },
  },
] satisfies RouteRecordRaw[]
