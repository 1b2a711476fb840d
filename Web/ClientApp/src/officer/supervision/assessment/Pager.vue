<script setup lang="ts">
/** Turns the pages of a list of 50 lines each. */
defineProps<{ total: number }>()
const from = defineModel<number>({ required: true })
const PAGE = 50
</script>

<template>
  <p v-if="total > PAGE" class="row">
    <button v-if="from" type="button" class="button slim" @click="from -= PAGE">
      {{ $t('assessment.before') }}
    </button>
    <span class="small quiet">{{ from + 1 }}–{{ Math.min(total, from + PAGE) }} / {{ total }}</span>
    <button v-if="from + PAGE < total" type="button" class="button slim" @click="from += PAGE">
      {{ $t('assessment.after') }}
    </button>
  </p>
</template>
