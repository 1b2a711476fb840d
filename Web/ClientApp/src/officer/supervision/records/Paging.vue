<script setup lang="ts">
import { PAGE } from '@/shared/pages/offsets'

defineProps<{ more: boolean }>()
const offset = defineModel<number>({ required: true })
</script>

<template>
  <div v-if="offset || more" class="row">
    <button v-if="offset" type="button" class="button slim" @click="offset -= PAGE">
      {{ $t('records.previous') }}
    </button>
    <button v-if="more" type="button" class="button slim" @click="offset += PAGE">
      {{ $t('records.next') }}
    </button>
  </div>
</template>
