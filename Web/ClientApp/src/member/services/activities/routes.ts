import type { RouteRecordRaw } from 'vue-router'

// The pages themselves are in `src/later/services`.
export default [
  {
    path: '/activities',
    redirect: '/activities/all',
  },
] satisfies RouteRecordRaw[]
