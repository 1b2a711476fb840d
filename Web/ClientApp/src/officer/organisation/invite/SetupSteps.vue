<script setup lang="ts">
/** Where a set-up stands. Its last step is the page of invitations. */
defineProps<{ at: number }>()
const STEPS = ['organisation', 'roster', 'invite']
</script>

<template>
  <ol class="small">
    <li
      v-for="(step, nth) in STEPS"
      :key="step"
      :class="{ done: nth + 1 < at }"
      :aria-current="nth + 1 === at ? 'step' : undefined"
    >
      {{ nth + 1 }} {{ $t(`invite.steps.${step}`) }}
    </li>
  </ol>
</template>

<style scoped>
ol {
  display: flex;
  flex-wrap: wrap;
  gap: 0 28px;
  color: var(--ink-2);
}
.done {
  color: var(--pine);
}
[aria-current] {
  color: var(--ink);
  font-weight: 600;
}
</style>
