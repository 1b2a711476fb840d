<script setup lang="ts">
import { isLasting } from '@/shared/api/refusal'
import type { Refusal } from '@/shared/api/wire'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useSaid } from '@/shared/reading/readings'

/** Says why a page could not be read again, and how old the things on it are. */
const {
  look = 'page',
  asOf = undefined,
  refusal = undefined,
} = defineProps<{
  /** `page` also stands in while nothing has loaded, `list` always gives the time, `line` is a sentence without a button. */
  look?: 'page' | 'list' | 'line'
  asOf?: number
  refusal?: Refusal
}>()
const emit = defineEmits<{ retry: [] }>()
const { say, clock, dayClock } = useFormat()
useSaid(() => refusal)

function age(at: number): string {
  const time = look === 'list' ? clock(at) : dayClock(at)
  const words = {
    page: { zh: `没能更新，下面是 ${time} 的内容`, en: `Could not update. What you see was true on ${time}` },
    list: { zh: `截至 ${time}`, en: `As of ${time}` },
    line: { zh: `页面上是 ${time} 的数字。`, en: `The figures shown are from ${time}.` },
  }
  return say(words[look])
}
</script>

<template>
  <p v-if="refusal && look === 'line'" class="small" role="status">
    {{ say(refusal) }} {{ asOf ? age(asOf) : '' }}
  </p>
  <StateBlock
    v-else-if="refusal"
    class="card"
    :title="look === 'page' && asOf && !isLasting(refusal) ? age(asOf) : undefined"
    :refusal="refusal"
    retry
    @retry="emit('retry')"
  />
  <Loading v-else-if="look === 'page' && !asOf" :rows="6" />
  <p v-if="look === 'list' && asOf" class="tiny quiet">{{ age(asOf) }}</p>
</template>
