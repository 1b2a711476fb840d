<script setup lang="ts">
/** While a page is held, it lives on outside the document, where nobody can see or reach it. */
defineProps<{ held: boolean }>()
const outside = document.createElement('div')
</script>

<template>
  <Teleport :to="outside" :disabled="!held"><slot /></Teleport>
</template>
