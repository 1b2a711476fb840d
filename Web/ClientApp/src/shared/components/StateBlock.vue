<script setup lang="ts">
import { getActivePinia } from 'pinia'
import { computed, watch } from 'vue'
import { isLasting, isOutage, UNREACHABLE } from '@/shared/api/refusal'
import { reconnects } from '@/shared/api/unreachable'
import type { Refusal } from '@/shared/api/wire'
import { useFormat } from '@/shared/format/useFormat'
import { useSaid } from '@/shared/reading/readings'
import { useSession } from '@/shared/stores/session'

/** What a screen shows when it has nothing to show: why, and what to do. */
const props = defineProps<{
  title?: string
  text?: string
  refusal?: Refusal
  retry?: boolean
  /** The text says that the page is not for this reader. */
  closed?: boolean
}>()
const emit = defineEmits<{ retry: [] }>()
const { t, say } = useFormat()
// The hub refuses a paused officer as it does anybody without the post.
const PAUSED = {
  zh: '员工目录显示你已离职，查看私密事项的权限已暂停，详见待办。',
  en: 'The staff directory says that you have left, so your reading of private matters is paused. See To do.',
}
const isPaused = computed(
  () =>
    (props.closed || (props.refusal && isLasting(props.refusal))) &&
    getActivePinia() &&
    useSession().me?.paused,
)
useSaid(() => props.refusal)
watch(reconnects, () => props.retry && isOutage(props.refusal) && emit('retry'))
</script>

<template>
  <div class="state" :role="refusal ? 'alert' : undefined">
    <p v-if="title || (refusal && !isLasting(refusal) && refusal.rule !== UNREACHABLE.rule)" class="title">
      {{ title ?? t('common.errorTitle') }}
    </p>
    <p v-if="text || refusal" class="quiet">{{ refusal ? say(refusal) : text }}</p>
    <p v-if="isPaused">{{ say(PAUSED) }}</p>
    <RouterLink v-if="refusal && isLasting(refusal)" class="button slim" to="/" data-testid="state-home">{{
      t('nav.home')
    }}</RouterLink>
    <button v-else-if="retry" type="button" class="button slim" @click="emit('retry')">
      {{ t('act.retry') }}
    </button>
    <slot />
  </div>
</template>

<style scoped>
.state {
  display: grid;
  justify-items: center;
  gap: 8px;
  padding: 28px 16px;
  text-align: center;
  text-wrap: balance;
}
.title {
  font-weight: 600;
}
</style>
