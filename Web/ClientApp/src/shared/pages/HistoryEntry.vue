<script setup lang="ts">
/** One decision in a page's history. The slot holds what the reader may do about it. */
defineProps<{
  what: string
  /** Who decided it, and when. */
  made: string
  /** What has become of it, unless it simply holds. */
  state?: string
  waits?: boolean
  /** The reason, who confirmed it, the earlier value. Empty ones are left out. */
  notes?: (string | false | null | undefined)[]
}>()
</script>

<template>
  <div class="stack history-entry">
    <div class="spread">
      <p>{{ what }}</p>
      <span v-if="state" class="tag" :class="{ ochre: waits }">{{ state }}</span>
    </div>
    <p class="small quiet">{{ made }}</p>
    <p v-for="(note, nth) in notes?.filter(Boolean)" :key="nth" class="small">{{ note }}</p>
    <slot />
  </div>
</template>

<style scoped>
.history-entry {
  gap: 4px;
  overflow-wrap: anywhere;
}
p {
  white-space: pre-line;
}
</style>
