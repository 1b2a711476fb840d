<script setup lang="ts">
/** 列席, shown to everybody inside. */
defineProps<{ people: { name: string }[] }>()
</script>

<template>
  <p v-if="people.length" class="small quiet" data-testid="agenda-observers">
    {{ $t('agenda.observers', { names: people.map((it) => it.name).join($t('agenda.and')) }) }}
  </p>
</template>
