<script setup lang="ts">
/** One thing to do in the first days, with its button in the slot. */
defineProps<{ what: string; line: string }>()
</script>

<template>
  <li class="spread">
    <div>
      <b>{{ what }}</b>
      <p class="small quiet">{{ line }}</p>
    </div>
    <slot />
  </li>
</template>

<style scoped>
li {
  padding: 14px 0;
  border-bottom: 1px solid var(--line);
}
li > :deep(.button) {
  flex: none;
}
</style>
