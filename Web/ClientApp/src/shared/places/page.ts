import type { OptionalPart } from '@/shared/api/schema'
import type { useSession } from '@/shared/stores/session'

export type Who = ReturnType<typeof useSession>
export type Audience = (who: Who) => unknown
export type Text = readonly [zh: string, en: string]
export type PlaceKey =
  | 'now'
  | 'meetings'
  | 'study'
  | 'branch'
  | 'me'
  | 'participation'
  | 'desk'
  | 'members'
  | 'dues'
  | 'records'
  | 'figures'
  | 'below'
  | 'settings'

/** A page as the navigation knows it. Who may open it is decided by its route and by the hub, not here. */
export interface Page {
  /** With a query it is a way into another page, such as a form that comes filled in. */
  to: string
  /** The words of every link to it, and its title. */
  name: Text
  /** What it is for, where it stands in a list of rows. */
  line?: Text
  /** Who is offered it. Everybody where nothing is said. */
  for?: Audience
  part?: OptionalPart
  /** `to` and an id is this page too. */
  takesId?: boolean
  /** Paths that lead back here, beside those that begin with `to`. */
  below?: readonly string[]
  /** The pages that it leads to. */
  pages?: readonly Page[]
  /** The page shows its own links to `pages`; else they stand in the header. */
  lists?: boolean
  /** It sends people to pages all over Hub, whose way back then leads here. */
  guides?: boolean
}

export interface Place {
  key: PlaceKey
  /** Six at most for any one person. */
  tabs: readonly Page[]
}

/** The way from a place down to a page. */
export interface Trail {
  place: Place
  /** The tab first, the page last. */
  pages: Page[]
}

export interface Here extends Trail {
  /** The address lies below the last page. */
  isBelow: boolean
  /** It belongs to a part that is switched off. */
  isOff: boolean
}
