import type { RouteRecordRaw } from 'vue-router'

export default [{ path: '/meetings', component: () => import('./Meetings.vue') }] satisfies RouteRecordRaw[]
