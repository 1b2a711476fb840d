<script setup lang="ts">
/** Names on the left, values on the right. Rows without a value are left out. */
defineProps<{ rows: (string | false | undefined)[][] }>()
</script>

<template>
  <ul class="list">
    <template v-for="([name, value], index) in rows" :key="index">
      <li v-if="value" class="spread">
        <span class="quiet">{{ name }}</span><span class="value">{{ value }}</span>
      </li>
    </template>
  </ul>
</template>

<style scoped>
.quiet {
  flex: none;
  max-width: 60%;
}
.value {
  text-align: right;
}
</style>
