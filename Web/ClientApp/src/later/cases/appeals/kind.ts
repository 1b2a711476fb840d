import { defineAsyncComponent } from 'vue'
import type { Kind } from '@/member/cases/kinds'

export default { kind: 'appeal', part: defineAsyncComponent(() => import('./Appealed.vue')) } satisfies Kind
