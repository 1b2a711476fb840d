import type { Brief, Consultation, ConsultationEntry, Counts, PointsPush, RosterLine } from './answers'
import type { Entry } from './entries'
import type { Snapshot } from './room'
import type { Microphone, ReflectionView, StudyBrief } from '../schema'

/** Events of the hub (docs/api/protocol.md §3). */

export interface Hello {
  member: string
  node: string
  serverAt: number
  calm?: boolean
  pulseMs?: number
  points: PointsPush[]
  live: Brief[]
}
export interface Frame {
  g: string
  e: string
  h: number
  /** expected, present, excused, inside */
  n?: [number, number, number, number] | null
  voting?: Counts['voting']
  m?: Entry[] | null
  /** Runs [first, last] of messages that are not shown live: they are read by page. */
  x?: [number, number][] | null
  /** The replies among those, each with what it answers. */
  xr?: [number, number][] | null
  t: number
}
export interface RosterDelta {
  g: string
  lines: RosterLine[]
  counts: Counts
}
export interface BranchDelta {
  node: string
  online: number
  at: number
}
export interface News {
  kind: 'planned' | 'opened' | 'again' | 'closed' | 'signed'
  gathering: Brief
}
export interface Bye {
  code: 'signed-out' | 'slow' | 'draining' | 'too-many-errors' | 'too-many-connections'
  zh: string
  en: string
  returnAfterMs?: number | null
}
/** New messages in a chat of the member. With `recount`, the unread ones have to be read from the hub again. */
export interface Posted {
  chat: string
  posts: { seq: number; by: string }[]
  recount: boolean
}
export interface ConsultationPush {
  consultation: Consultation
  entries: ConsultationEntry[]
}
/** Something that the member sees has changed: read it again. */
export interface Notice {
  kind: string
  id: string
}
/** An item of the study pages that has appeared, was corrected, or is gone: then without what it was. */
export interface StudyNews {
  kind: 'new' | 'changed' | 'urgent' | 'gone'
  id: string
  item?: StudyBrief
}
/** What has come or changed below a study item. */
export interface ReflectionsChanged {
  item: string
  changed: ReflectionView[]
}
/** Events the hub sends, by name. */
export interface Events {
  frame: Frame
  resync: { g: string; e: string; snapshot: Snapshot }
  roster: RosterDelta
  branch: BranchDelta
  news: News
  points: PointsPush
  consultation: ConsultationPush
  posted: Posted
  notice: Notice
  study: StudyNews
  reflections: ReflectionsChanged
  microphones: { g: string; open: Microphone[] }
  /** Packets, as they are or in base64. */
  sound: ArrayBuffer | string
  bye: Bye
}
