<script setup lang="ts">
/** A switch. It shows what its owner says, so one that the hub refuses stays as it was. */
defineProps<{ on: boolean }>()
const emit = defineEmits<{ turn: [on: boolean] }>()
</script>

<template>
  <button type="button" role="switch" :aria-checked="on" @click="emit('turn', !on)"><i /></button>
</template>

<style scoped>
button {
  flex: none;
  min-height: 2.75rem;
  padding: 0;
}
button:disabled {
  opacity: 0.4;
}
i {
  display: block;
  width: 52px;
  padding: 2px;
  border-radius: 14px;
  background: var(--edge);
}
i::before {
  content: '';
  display: block;
  width: 24px;
  height: 24px;
  border-radius: 50%;
  background: var(--surface);
  transition: transform 0.2s;
}
[aria-checked='true'] i {
  background: var(--ink);
}
[aria-checked='true'] i::before {
  transform: translateX(24px);
}
</style>
