<script setup lang="ts">
import { useId } from 'vue'

/** The lists of a page, one of which is shown. */
defineProps<{ label: string; choices: readonly { id: string; word: string }[] }>()
const chosen = defineModel<string>({ required: true })
const name = useId()
</script>

<template>
  <div class="choices" role="group" :aria-label="label">
    <label v-for="it in choices" :key="it.id" class="choice">
      <input v-model="chosen" type="radio" :name="name" :value="it.id" :data-testid="`list-${it.id}`" />
      <span>{{ it.word }}</span>
    </label>
  </div>
</template>
