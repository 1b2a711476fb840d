import type { AgendaItem } from '@/shared/api/schema'

/** A planned vote is an item of the agenda that begins like this, in either language. */
const VOTE = /^(表决|Vote)(?:[：:]\s*(.+))?$/

/** The agenda with this vote in the place of its bare 表决, or at its end. */
export function withMotion(agenda: AgendaItem[], title: string): AgendaItem[] {
  const at = agenda.findIndex((it) => VOTE.test(it.title) && !VOTE.exec(it.title)![2])
  return at < 0 ? [...agenda, { title }] : agenda.map((it, nth) => (nth === at ? { ...it, title } : it))
}

/** What the agenda says is to be voted on, from the current item on. */
export const plannedMotion = (agenda: AgendaItem[], current: number): string =>
  agenda
    .slice(Math.max(0, current))
    .map((it) => VOTE.exec(it.title)?.[2])
    .find(Boolean) ?? ''
