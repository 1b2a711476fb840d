import { get } from '@/shared/api/http'
import type { AgendaItem, MeetingOffer } from '@/shared/api/schema'
import { i18n } from '@/shared/i18n'

// A duty is recognised by its English name too, so those items use that name.
const ENGLISH: Record<string, string> = {
  到会情况: 'Attendance',
  议题: 'Business',
  讨论: 'Discussion',
  表决: 'Vote',
  汇报: 'Report',
  决定: 'Decision',
  学习: 'Study',
  谈心: 'Open talk',
  批评和自我批评: 'Criticism and self-criticism',
  授课: 'Party lesson',
  党课: 'Party lesson',
  活动: 'Activity',
  议定事项: 'Matters agreed',
  会前情况: 'Preparation',
  班子检查: 'The committee’s self-review',
  '逐人自评、互评': 'Self-review and peer review',
  整改: 'Improvements',
  上次整改: 'Improvements since last time',
  班子对照: 'The leadership’s self-review',
  逐人: 'Each member in turn',
  总结: 'Summary',
  通报: 'Briefing',
  交流: 'Exchange',
  诉求: 'Requests',
}

/** Puts the items that Hub suggests into the language of the page. From then on they are the summoner's own text. */
export const inPageLanguage = (items: AgendaItem[]): AgendaItem[] =>
  i18n.global.locale.value === 'en'
    ? items.map((it) => ({ ...it, title: ENGLISH[it.title] ?? it.title }))
    : items

/** The kinds of meeting that an organisation can hold, each with its usual agenda. */
export async function readOffer(id: string, backfill?: true): Promise<MeetingOffer> {
  const offer = await get('/api/nodes/{id}/meeting-kinds', { id, backfill })
  return { ...offer, kinds: offer.kinds.map((it) => ({ ...it, agenda: inPageLanguage(it.agenda) })) }
}
