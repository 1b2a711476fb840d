import type { ParticipationLive } from '@/shared/api/schema'
import { i18n } from '@/shared/i18n'

/** Who is meeting now, in one sentence. */
export function meetingNow({ own, meetings }: ParticipationLive, countsBranches: boolean): string {
  const { t } = i18n.global
  return countsBranches && own.meetingBranches
    ? t('participation.branchesMeeting', { n: own.meetingBranches })
    : t(meetings.length ? 'participation.meetingNow' : 'participation.nobodyMeeting')
}

/** How many meetings run that the event does not list. Those of a level above are listed, but not counted as running. */
export const countUnlisted = ({ own, meetings }: ParticipationLive) =>
  Math.max(0, own.running - meetings.length)
