import { defineAsyncComponent } from 'vue'
import type { Kind } from '@/member/cases/kinds'
import type { CaseSummary } from '@/shared/api/schema'
import { dayOf } from '@/shared/format/time'
import { i18n } from '@/shared/i18n'

/** 3 个部门在办，12月31日周四前答复 */
function standing({ parts, state, isPaused, isLate, nextAt, officer }: CaseSummary) {
  const n = parts.filter((it) => !it.outcome).length
  if (!n || state !== 'accepted' || isPaused || isLate) return undefined
  const { t, locale } = i18n.global
  const line = t('requests.standing', {
    n,
    day: dayOf(nextAt! - 1, locale.value),
  })
  return officer ? t('requests.brokered', { line, name: officer }) : line
}

export default {
  kind: 'service',
  part: defineAsyncComponent(() => import('./Request.vue')),
  standing,
  leads: ({ side, summary }) =>
    !side &&
    (summary.state === 'filed' ||
      (summary.parts.length > 0 && !summary.parts.some((it) => it.outcome === 'no'))),
} satisfies Kind
