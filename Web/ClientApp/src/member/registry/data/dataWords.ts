import { useI18n } from '@/shared/i18n'
import type { Correction } from './api'
import { useFormat } from '@/shared/format/useFormat'

export const lower = (word: string) => word.charAt(0).toLowerCase() + word.slice(1)

/** Words for the audit and for values of fields; what this version does not know is shown as it came. */
export function useDataWords() {
  const { t, tm } = useI18n()
  const { term, date, yearMonth } = useFormat()
  // A key with a dot is no path for the translator.
  const listed = (list: 'actions' | 'details', key: string): string | undefined =>
    (tm(`data.${list}`) as Record<string, string>)[key]
  const action = (name: string) => listed('actions', name) ?? name

  function value(field: string, value: string): string {
    if (field === 'attendance') return t(`data.marks.${lower(value)}`)
    if (field === 'category' || field === 'relation') return term(field, lower(value))
    // A date stays on one line.
    return field === 'joined' ? [...date(value)].join('\u2060') : value
  }

  /** What is to be put right; of a figure with its month. */
  function field(it: Correction): string {
    if (it.meeting) return t('data.attendanceAt', { title: it.meeting })
    if (it.field === 'stints') return `${it.about.slice(0, 4)} · ${t('data.fields.stints')}`
    if (it.field === 'hours') {
      const [year, kind = ''] = it.about.split('/')
      return t('training.hours.figure', { year, kind: t(`training.kinds.${lower(kind)}`) })
    }
    const [month = '', figure] = it.about.split('/')
    return figure
      ? t('month.field', { month: yearMonth(month), figure: t(`month.figures.${lower(figure)}`) })
      : t(`data.fields.${it.field}`)
  }
  const was = (it: Correction) => (it.was ? value(it.field, it.was) : t('data.mine.blank'))

  return {
    listed,
    action,
    field,
    was,
    /** From what to what; who disputes a figure does not say what it is to be. */
    change: (it: Correction) =>
      it.wanted ? `${was(it)} → ${value(it.field, it.wanted)}` : `${t('data.mine.now')} ${was(it)}`,
    value,
  }
}
