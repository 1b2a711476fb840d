import type { RouteRecordRaw } from 'vue-router'
import { addWords } from '@/shared/i18n'
import { routesOf } from '@/shared/routes'

/** The officers' pages, loaded at the first address that no member's page has. */
export const routes = routesOf(
  import.meta.glob<RouteRecordRaw[]>('./**/routes.ts', { eager: true, import: 'default' }),
)
addWords(import.meta.glob('./**/words.*.ts', { import: 'default' }))
