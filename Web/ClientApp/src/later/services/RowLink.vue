<script setup lang="ts">
/** The title of a row, which opens it. It is ink, because indigo is for links in a text. */
defineProps<{ to: string }>()
</script>

<template>
  <RouterLink class="link" :to="to"><slot /></RouterLink>
</template>

<style scoped>
.link {
  color: var(--ink);
}
</style>
