<script setup lang="ts">
import { computed } from 'vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { usePaged } from '@/shared/reading/usePaged'

export interface Choice {
  id: string
  name: string
  unit?: string
}

/** Chooses units or people by searching. What is chosen stays in sight while the search goes on. */
const props = defineProps<{ label: string; one?: boolean; find: (word?: string) => Promise<Choice[]> }>()
const chosen = defineModel<Choice[]>({ required: true })
const { word, items, refusal } = usePaged(async (typed) => ({ items: await props.find(typed) }))
const has = (choices: Choice[], choice: Choice) => choices.some((it) => it.id === choice.id)
const shown = computed(() => [
  ...chosen.value.filter((it) => !has(items.value ?? [], it)),
  ...(items.value ?? []),
])

function toggle(choice: Choice) {
  const others = chosen.value.filter((it) => it.id !== choice.id)
  chosen.value = has(chosen.value, choice) ? others : props.one ? [choice] : [...others, choice]
}
</script>

<template>
  <fieldset class="stack">
    <legend class="legend">{{ label }}</legend>
    <input
      v-model="word"
      class="input"
      type="search"
      :placeholder="$t('activity.search')"
      :aria-label="$t('activity.search')"
      @keydown.enter.prevent
    />
    <RefusalNote :refusal="refusal" />
    <p v-if="items && !items.length" class="small quiet">{{ $t('activity.nothingFound') }}</p>
    <div class="choices">
      <label v-for="it in shown" :key="it.id" class="choice"
        ><input type="checkbox" :checked="has(chosen, it)" data-testid="pick" @change="toggle(it)" /><span>{{
          [it.name, it.unit].filter(Boolean).join(' · ')
        }}</span></label
      >
    </div>
  </fieldset>
</template>
