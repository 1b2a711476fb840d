import type { RouteRecordRaw } from 'vue-router'
import type { Post } from '@/shared/stores/session'

declare module 'vue-router' {
  interface RouteMeta {
    /** Open without a session. */
    open?: boolean
    /** Fills the window and scrolls inside: without the tab bar on phones, beside the narrow rail on wide screens. */
    full?: boolean
    /** For a screen that everybody sees: nothing of the member who opened it stands around it. */
    bare?: boolean
    /** Beside the narrow rail, however wide the screen is. */
    rail?: boolean
    /** A list with the one chosen from it beside: the list stays as it is while another is chosen. */
    split?: boolean
    /** Only for those who hold an office. */
    officer?: boolean
    /** The posts that open the page without making their holder an officer. */
    posts?: readonly Post[]
    /** Features whose words the page borrows; those of its own folder come by themselves. */
    words?: readonly string[]
    /** Lists the page under a tab. */
    link?: Link
    /** Lists the page among 活动 · 场地 · 项目. */
    tab?: Link
    /** Lists the page among the functions of the officers' desk. */
    tile?: Tile
    /** Lists the page among the entries of 诉求与服务. */
    entry?: Tile
  }
}

export interface Link {
  /** Where it stands among the others, from low to high. */
  order: number
  zh: string
  en: string
  /** `me` where nothing is said. */
  under?: 'branch'
}

export interface Tile {
  /** Where it stands among the others, from low to high. */
  order: number
  /** Title, and a line on what can be done there. */
  zh: readonly [title: string, line: string]
  en: readonly [title: string, line: string]
  /** Only for officers of the root. */
  root?: boolean
  /** Only for those who hold this post. */
  role?: 'discipline' | 'secretary'
}

/** Puts the `routes.ts` of features together, each with the words of its own folder. */
export const routesOf = (found: Record<string, RouteRecordRaw[]>): RouteRecordRaw[] =>
  Object.entries(found).flatMap(([path, routes]) => {
    const folder = path.split('/').at(-2)!
    return routes.map(
      (it) => ({ ...it, meta: { ...it.meta, words: [folder, ...(it.meta?.words ?? [])] } }) as RouteRecordRaw,
    )
  })
