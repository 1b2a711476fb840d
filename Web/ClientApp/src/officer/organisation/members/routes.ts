import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/members',
    name: 'org-members',
    component: () => import('./Members.vue'),
    meta: {
      words: ['offices', 'development'],
      officer: true,
      tile: {
        order: 50,
        zh: ['党员档案', '按姓名查找；为忘记密码的党员签发登录码'],
        en: ['Member files', 'Find a member; help somebody who has forgotten the password'],
      },
    },
  },
  {
    path: '/org/birthdays',
    name: 'org-birthdays',
    component: () => import('./Birthdays.vue'),
    meta: {
      words: ['offices', 'development'],
      officer: true,
      tile: {
        order: 54,
        zh: ['政治生日', '本月是谁的入党纪念日'],
        en: ['Party birthdays', 'Who joined the Party in this month, and how many years ago'],
      },
    },
  },
] satisfies RouteRecordRaw[]
