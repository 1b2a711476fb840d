<script setup lang="ts">
defineProps<{ more: boolean }>()
const page = defineModel<number>({ required: true })
</script>

<template>
  <div v-if="page || more" class="row">
    <button type="button" class="button slim" :disabled="!page" @click="page--">
      {{ $t('funds.previous') }}
    </button>
    <button type="button" class="button slim" :disabled="!more" @click="page++">
      {{ $t('funds.next') }}
    </button>
  </div>
</template>
