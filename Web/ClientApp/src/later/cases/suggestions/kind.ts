import { defineAsyncComponent } from 'vue'
import type { Kind } from '@/member/cases/kinds'

export default {
  kind: 'suggestion',
  part: defineAsyncComponent(() => import('./Suggested.vue')),
} satisfies Kind
