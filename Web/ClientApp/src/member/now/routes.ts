import type { RouteRecordRaw } from 'vue-router'
import Now from './Now.vue'

// It comes with the app: most visits begin here.
export default [
  { path: '/', name: 'now', component: Now, meta: { words: ['study'] } },
] satisfies RouteRecordRaw[]
