<script setup lang="ts">
import TooLong from '@/shared/components/TooLong.vue'
import { TEXT_MOST } from './api'

/** A text of a case, with who will read it. */
defineProps<{ label: string; testid: string; readers?: string; optional?: boolean; rows?: number }>()
const text = defineModel<string>({ required: true })
</script>

<template>
  <label class="field">
    <span>{{ label }}</span>
    <textarea v-model="text" class="input" :rows="rows ?? 3" :required="!optional" :data-testid="testid" />
    <TooLong :text="text" :most="TEXT_MOST" />
    <small v-if="readers" class="small quiet">{{ readers }}</small>
  </label>
</template>
