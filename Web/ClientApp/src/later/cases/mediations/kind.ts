import { defineAsyncComponent } from 'vue'
import type { Kind } from '@/member/cases/kinds'
import { dayOf } from '@/shared/format/time'
import { i18n } from '@/shared/i18n'

export default {
  kind: 'mediation',
  part: defineAsyncComponent(() => import('./Mediated.vue')),
  standing: ({ nextAt, officer, nodeName }) =>
    nextAt
      ? i18n.global.t('mediations.standing', {
          who: officer ?? nodeName,
          day: dayOf(nextAt - 1, i18n.global.locale.value),
        })
      : i18n.global.t('mediations.over', { who: officer ?? nodeName }),
} satisfies Kind
