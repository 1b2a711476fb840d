import type { CaseKind, CaseSummary, CaseView } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { i18n, keyOf } from '@/shared/i18n'
import { ALL, DESK } from './api'
import { kindOf } from './kinds'

/** What every page of cases says in the same way. */
export function useCaseWords() {
  const { t, day } = useFormat()
  /** A deadline is 24:00, which a clock would show as the next day. */
  const lastDay = (deadline: number) => day(deadline - 1)

  function kindWord(kind: CaseKind, group: 'outcomes' | 'parts' | 'steps', word: string) {
    const key = `${keyOf(kindOf(kind)?.folder ?? '')}.${group}.${word}`
    return i18n.global.te(key) ? t(key) : word
  }

  const state = (it: CaseSummary) =>
    t(it.ending ? `cases.endings.${it.ending}` : `cases.states.${it.isPaused ? 'paused' : it.state}`)

  /** Who has it, and the next date. */
  function standing(it: CaseSummary) {
    const who = it.officer ? t('cases.with', { name: it.officer }) : it.nodeName
    const note = it.isProvisional ? t('cases.provisional') : ''
    const next = it.isPaused ? 'paused' : it.isLate ? 'late' : it.state
    return (
      kindOf(it.kind)?.standing?.(it) ??
      (it.nextAt ? t(`cases.next.${next}`, { who, day: lastDay(it.nextAt) }) + note : it.nodeName)
    )
  }

  const partyName = (view: CaseView, side: string) =>
    view.parties.find((it) => it.side === side)?.name || t('cases.aParty')

  const readers = (view: CaseView, of: string) =>
    view.summary.kind === 'joint'
      ? t('cases.readers.two')
      : of === ALL || of === DESK
        ? t(`cases.readers.${of}`)
        : of === view.side
          ? t('cases.readers.own')
          : t('cases.readers.side', { name: partyName(view, of) })

  return { lastDay, kindWord, state, standing, partyName, readers }
}
