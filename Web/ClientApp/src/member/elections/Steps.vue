<script setup lang="ts">
/** Where a procedure is. `current` counts from 0, and is past the end when all steps are done. */
defineProps<{ steps: string[]; current: number }>()
</script>

<template>
  <ol class="row" data-testid="steps" :data-step="current">
    <li
      v-for="(it, n) in steps"
      :key="it"
      class="tag"
      :class="{ pine: n < current, ink: n === current }"
      :aria-current="n === current ? 'step' : undefined"
    >
      {{ n < current ? '✓' : n + 1 }} {{ it }}
    </li>
  </ol>
</template>
