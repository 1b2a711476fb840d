<script setup lang="ts">
/** A text in pieces, of which every second one is what was looked for. */
defineProps<{ of: string[] }>()
</script>

<template>
  <span
    ><template v-for="(piece, index) in of" :key="index"
      ><mark v-if="index % 2">{{ piece }}</mark><template v-else>{{ piece }}</template></template
    ></span
  >
</template>

<style scoped>
mark {
  background: none;
  color: var(--ink);
  font-weight: 600;
  text-decoration: underline;
  text-underline-offset: 3px;
}
</style>
