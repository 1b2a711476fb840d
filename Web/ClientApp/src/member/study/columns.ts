import type { OfficeView, StudyBrief, StudyColumn, StudyTopic, StudyWeek } from '@/shared/api/schema'

/** The seven columns in their order. News belong to none. */
export const COLUMNS = [
  'affairs',
  'theory',
  'society',
  'basics',
  'history',
  'debate',
  'links',
] as const satisfies StudyColumn[]

export const TOPICS = [
  'theory',
  'history',
  'branch',
  'dues',
  'joining',
  'couriers',
  'logistics',
  'parks',
  'safety',
  'rights',
  'law',
  'health',
  'youth',
  'reading',
  'volunteering',
  'skills',
] as const satisfies StudyTopic[]

/** Who has come so far has read it: below the text stand only its author and source. */
const DONE = 900
export const isRead = (it: StudyBrief) => it.read > 0 && (it.place >= DONE || it.minutes <= 1)
export const isBegun = (it: StudyBrief) => it.read > 0 && !isRead(it)
export const minutesLeft = (it: StudyBrief) => Math.max(1, Math.round(it.minutes * (1 - it.place / 1000)))

/** The seven columns, in each the items on the member's topics first. */
export function columnsOf({ items, onTopic }: Pick<StudyWeek, 'items'> & Partial<StudyWeek>) {
  const rank = (it: StudyBrief) => (onTopic?.includes(it.id) ? 0 : 1)
  return COLUMNS.map((column) => ({
    column,
    items: items.filter((it) => it.column === column).sort((a, b) => rank(a) - rank(b)),
  }))
}

const REMINDER_MS = 3_600_000
/** The reading reminder shows for an hour, or until today's pick has been opened. */
export const isReminding = ({ remindAt, pick }: Partial<StudyWeek>, now: number) =>
  !!remindAt && now >= remindAt && now < remindAt + REMINDER_MS && !pick?.read

const PUBLISHERS = ['secretary', 'deputy', 'publicity', 'publicist']
/** Where somebody writes and publishes: each organisation once. A life group publishes nothing. */
export const publishes = (offices: OfficeView[]) =>
  offices
    .filter((it) => PUBLISHERS.includes(it.role) && !it.node.startsWith('l-'))
    .filter((it, at, all) => all.findIndex((one) => one.node === it.node) === at)
