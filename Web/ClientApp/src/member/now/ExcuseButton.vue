<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { excuseMyself, withdrawExcuse } from '@/shared/api/gatherings'
import { type Brief, type Presence } from '@/shared/api/wire'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'

const Purpose = defineAsyncComponent(() => import('@/member/registry/data/Purpose.vue'))

/** Says, with the reason, that one cannot come, and takes it back. */
const props = defineProps<{ brief: Brief }>()
const emit = defineEmits<{ changed: [brief: Brief] }>()
const { t } = useFormat()
const excused = computed(() => props.brief.mine?.presence === 'excused')
const asking = ref(false)
function answer(presence: Presence) {
  const excusedAhead = Math.max(0, (props.brief.excusedAhead ?? 0) + (presence === 'excused' ? 1 : -1))
  emit('changed', { ...props.brief, excusedAhead, mine: { ...props.brief.mine, presence } })
}

async function excuse(reason: string) {
  await excuseMyself(props.brief.id, reason)
  answer('excused')
}
const { refusal, submit: come } = useCommand(async () => {
  await withdrawExcuse(props.brief.id)
  answer('absent')
})
</script>

<template>
  <button
    type="button"
    class="button"
    v-bind="$attrs"
    :data-testid="excused ? 'come' : 'excuse'"
    @click="excused ? come() : (asking = true)"
  >
    {{ t(excused ? 'now.can' : 'now.excuse') }}<span class="sr-only">{{ brief.topic }}</span>
  </button>
  <RefusalNote :refusal="refusal" />
  <ConfirmSheet
    v-if="asking"
    :title="t('now.excuse')"
    :ask="t('now.reason')"
    :hint="t('now.reasonHint')"
    limit="ExcuseRequest.reason"
    :confirm="t('now.sendExcuse')"
    :run="excuse"
    @close="asking = false"
    ><Purpose of="absence"
  /></ConfirmSheet>
</template>
