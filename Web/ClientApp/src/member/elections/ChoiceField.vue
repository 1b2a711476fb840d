<script setup lang="ts" generic="T">
import { useId } from 'vue'

defineProps<{ label: string; options: readonly (readonly [value: T, word: string])[] }>()
const value = defineModel<T>()
const name = useId()
</script>

<template>
  <fieldset>
    <legend class="legend">{{ label }}</legend>
    <div class="choices">
      <label v-for="([it, word], n) in options" :key="n" class="choice">
        <input v-model="value" type="radio" :name="name" :value="it" required />
        <span>{{ word }}</span>
      </label>
    </div>
  </fieldset>
</template>
