import type { OpinionReply, OpinionView, RoundView } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { nameOf } from '@/shared/pages/people'
import { isRunning } from './limits'

/** The sentences that the room, the console and the record share. */
export function useRoundWords() {
  const { t, count, date } = useFormat()
  const joined = (...parts: unknown[]) => parts.filter(Boolean).join(' · ')

  function ofRound(round: RoundView): string {
    if (isRunning(round)) return t('rounds.released', { n: count(round.total) })
    const total = t('rounds.total', { n: count(round.total) })
    if (round.people == null) return joined(total, t('rounds.lost'))
    const seen = round.leastSeen && t('rounds.leastSeen', { n: count(round.leastSeen) })
    const unordered = round.opinions.some((it) => !it.hidden && !it.place) && t('rounds.unordered')
    return joined(t('rounds.people', { n: count(round.people) }), total, seen, unordered)
  }

  const ofOpinion = ({ judged, agreed, isFew, alsoSaid, author }: OpinionView) =>
    joined(
      judged && t('rounds.counts', { judged: count(judged), agreed: count(agreed ?? 0) }),
      isFew && t(judged ? 'rounds.few' : 'rounds.tooFew'),
      alsoSaid && t('rounds.alsoSaid', { n: count(alsoSaid) }),
      author && t('rounds.signedBy', { name: nameOf(author) || t('common.withheld') }),
    )

  const ofPromise = ({ owner, due }: OpinionReply) =>
    owner && due
      ? t('rounds.reply.promised', { name: nameOf(owner) || t('common.withheld'), day: date(due) })
      : ''

  return { ofRound, ofOpinion, ofPromise }
}
