import { computed, ref } from 'vue'
import type { GatheringType } from '@/shared/api/wire'
import { closingYear } from '@/shared/format/closingYear'

/** The years that something on this day can count for, the earlier one first. */
export const yearsFor = (day: string): number[] => [-1, 0].map((it) => Number(day.slice(0, 4)) + it)

export const isLife = (type: GatheringType): boolean =>
  ['organisationalLife', 'democraticLife'].includes(type)

/** As in the hub's `YearlyMeetings`. `words` are the topic and the titles of the agenda. */
export const isYearly = (type: GatheringType, words: string[] = []): boolean =>
  isLife(type) ||
  (!['flash', 'branchCommittee', 'groupMeeting'].includes(type) &&
    words.some((it) => /述职|民主评议|debrief/i.test(it)))

/** The chosen year while the day allows it; otherwise last year until the end of March. */
export function useForYear(day: () => string, first?: number) {
  const chosen = ref(first)
  return computed({
    get: () => yearsFor(day()).find((it) => it === chosen.value) ?? closingYear(day()),
    set: (year) => (chosen.value = year),
  })
}

/** The item of an agenda that makes a meeting count as the secretary's debrief. */
export const DEBRIEF = '书记述职'

/** The topic that a form proposes when its address names a yearly meeting. */
export function yearlyTopic(query: { type?: unknown; forYear?: unknown }): string {
  const name = 'debrief' in query ? DEBRIEF : query.type === 'organisationalLife' && '组织生活会'
  return name && Number(query.forYear) ? `${Number(query.forYear)}年度${name}` : ''
}
