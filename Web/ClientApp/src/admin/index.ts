import type { RouteRecordRaw } from 'vue-router'
import type { Duty } from '@/shared/api/schema'
import { addWords } from '@/shared/i18n'
import { routesOf } from '@/shared/routes'

declare module 'vue-router' {
  interface RouteMeta {
    /** Lists the page in 系统管理, for operators with this duty or else for all. */
    admin?: { order: number; zh: string; en: string; duty?: Duty }
  }
}

const pages = routesOf(
  import.meta.glob<RouteRecordRaw[]>('./**/routes.ts', { eager: true, import: 'default' }),
)
for (const page of pages) page.meta!.words = [...page.meta!.words!, 'operators']
addWords(import.meta.glob('./**/words.*.ts', { import: 'default' }))

/** 系统管理. Operators are no members: the frame asks for their own sign-in before it shows a page. */
export const admin: RouteRecordRaw = {
  path: '/admin',
  component: () => import('./admin/operators/Frame.vue'),
  children: pages,
  meta: { open: true, bare: true, split: true },
}
