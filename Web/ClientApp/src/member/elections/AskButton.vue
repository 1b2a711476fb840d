<script setup lang="ts">
import { ref } from 'vue'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'

/** A button that asks once before it acts, and for a reason if `ask` is given. */
const props = defineProps<{
  label: string
  testid: string
  text?: string
  ask?: string
  primary?: boolean
  run: (asked: { reason: string }) => Promise<unknown>
}>()
const isOpen = ref(false)
const send = (reason: string) => props.run({ reason })
</script>

<template>
  <button type="button" class="button" :class="{ primary }" :data-testid="testid" @click="isOpen = true">
    {{ label }}
  </button>
  <ConfirmSheet
    v-if="isOpen"
    :title="label"
    :text="text"
    :ask="ask"
    limit="GiveReason.reason"
    :confirm="$t('act.confirm')"
    :run="send"
    @close="isOpen = false"
  />
</template>
