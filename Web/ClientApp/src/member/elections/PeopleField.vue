<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/shared/api/http'
import type { Nominee } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { usePaged } from '@/shared/reading/usePaged'
import NameChoices from './NameChoices.vue'

/** Chooses among the organisation's members. A long list is cut short and can be searched. */
const props = defineProps<{ election: string; label: string; anyMember?: boolean; except?: Nominee[] }>()
const chosen = defineModel<Nominee[]>({ required: true })
const SHOWN = 24
const { word, items, refusal } = usePaged(
  async (word) => ({
    items: await get('/api/elections/{id}/people', { id: props.election, word, anyMember: props.anyMember }),
  }),
  { key: () => [props.election, props.anyMember] },
)
const without = (all: Nominee[] = [], some: Nominee[] = []) =>
  all.filter((it) => !some.some(({ member }) => member === it.member))
const found = computed(() => without(items.value, props.except))
const people = computed(() => {
  const shown = found.value.slice(0, SHOWN)
  return [...without(chosen.value, shown), ...shown]
})
</script>

<template>
  <NameChoices v-model="chosen" :label="label" :people="people">
    <input
      v-if="word || found.length > SHOWN"
      v-model="word"
      class="input"
      type="search"
      :placeholder="$t('elections.search')"
      :aria-label="$t('elections.search')"
      @keydown.enter.prevent
    />
    <RefusalNote :refusal="refusal" />
  </NameChoices>
</template>
