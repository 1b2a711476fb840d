import type { RouteRecordRaw } from 'vue-router'

export default [
  {
    path: '/org/virtual',
    name: 'supervised',
    component: () => import('./Supervised.vue'),
    meta: {
      officer: true,
      tile: {
        order: 120,
        zh: ['虚拟党支部', '本级管辖的和待分配的虚拟党支部'],
        en: ['Virtual branches', 'Those in our charge, and those to assign'],
      },
    },
  },
  {
    path: '/org/texts',
    name: 'org-texts',
    component: () => import('./Texts.vue'),
    meta: {
      officer: true,
      tile: {
        order: 130,
        zh: ['签署文本', '虚拟党支部规则和书记公约的各版本，发布新版'],
        en: ['Signed texts', 'Versions of the rules and the pledge; publish a new one'],
        root: true,
      },
    },
  },
] satisfies RouteRecordRaw[]
