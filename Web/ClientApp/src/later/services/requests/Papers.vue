<script setup lang="ts">
defineProps<{ papers: string[] }>()
</script>

<template>
  <div v-if="papers.length" data-testid="service-papers">
    <p class="legend">{{ $t('requests.papers') }}</p>
    <ul>
      <li v-for="it in papers" :key="it">{{ it }}</li>
    </ul>
  </div>
</template>

<style scoped>
ul {
  padding-left: 1.25em;
  list-style: disc;
  overflow-wrap: anywhere;
}
</style>
