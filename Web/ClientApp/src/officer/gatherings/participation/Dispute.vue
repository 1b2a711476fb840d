<script setup lang="ts">
import { computed, defineAsyncComponent, onMounted, ref, useTemplateRef } from 'vue'
import { useFormat } from '@/shared/format/useFormat'
import { withWords } from '@/shared/i18n'
import { useSession } from '@/shared/stores/session'
import type { OpenCell } from './useChoices'

/** The ways to put one's own figures right: one's own records, and else the level above. */
const props = defineProps<{ cell: OpenCell; title: string; figures: string }>()
const DisputeSheet = defineAsyncComponent(() => withWords(['cases'], import('./DisputeSheet.vue')))
const { t } = useFormat()
const session = useSession()
const isWriting = ref(false)
const obstacle = computed(() =>
  props.cell.node.startsWith('v-')
    ? 'virtual'
    : props.cell.node === session.me?.nodePath[0]?.id
      ? 'topmost'
      : undefined,
)
const section = useTemplateRef('section')
// It takes the place of the button that had the focus.
onMounted(() => {
  section.value?.focus({ preventScroll: true })
  section.value?.scrollIntoView({ block: 'start' })
})
</script>

<template>
  <section ref="section" class="stack small" tabindex="-1" data-testid="participation-ways">
    <h3>{{ t('participation.dispute.open') }}</h3>
    <p>
      {{ t('participation.dispute.own') }}
      <template v-if="obstacle !== 'virtual' && session.opens(['clerk'])">
        {{ t('participation.dispute.missing') }}
        <RouterLink class="link" :to="{ path: '/org/late-entry', query: { node: cell.node } }">{{
          t('participation.lateEntry')
        }}</RouterLink>
      </template>
    </p>
    <p>{{ t(`participation.dispute.${obstacle ?? 'above'}`) }}</p>
    <button
      v-if="!obstacle"
      type="button"
      class="button"
      data-testid="dispute-write"
      @click="isWriting = true"
    >
      {{ t('participation.dispute.write') }}
    </button>
    <DisputeSheet v-if="isWriting" v-bind="props" @close="isWriting = false" />
  </section>
</template>

<style scoped>
section {
  padding: 12px;
  border-radius: var(--r-m);
  background: var(--paper);
  outline: none;
}
</style>
