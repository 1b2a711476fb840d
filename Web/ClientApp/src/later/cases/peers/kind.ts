import { defineAsyncComponent } from 'vue'
import type { Kind } from '@/member/cases/kinds'
import { dayOf } from '@/shared/format/time'
import { i18n } from '@/shared/i18n'

export default {
  kind: 'joint',
  part: defineAsyncComponent(() => import('./Joint.vue')),
  standing: ({ state, nextAt }) =>
    i18n.global.t(`peers.standing.${state}`, {
      day: nextAt ? dayOf(nextAt - 1, i18n.global.locale.value) : '',
    }),
} satisfies Kind
