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
    /** A list with the one chosen from it beside: the list stays as it is while another is chosen. */
    split?: boolean
    /** Keeps its reader's choices in the query, and stays where it is when they change. */
    keepsScroll?: boolean
    /** Only for those who hold an office. */
    officer?: boolean
    /** The posts that open the page without making their holder an officer. */
    posts?: readonly Post[]
    /** Features whose words the page borrows; those of its own folder come by themselves. */
    words?: readonly string[]
    /** Begins with its own way back, so the header of its place is left out. */
    ownHeader?: boolean
  }
}

/** Puts the `routes.ts` of features together, each with the words of its own folder. */
export const routesOf = (found: Record<string, RouteRecordRaw[]>): RouteRecordRaw[] =>
  Object.entries(found).flatMap(([path, routes]) => {
    const folder = path.split('/').at(-2)!
    return routes.map(
      (it) => ({ ...it, meta: { ...it.meta, words: [folder, ...(it.meta?.words ?? [])] } }) as RouteRecordRaw,
    )
  })
