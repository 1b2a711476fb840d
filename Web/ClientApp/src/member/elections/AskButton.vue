<script setup lang="ts">
import { ref } from 'vue'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import { requestId } from '@/shared/live/ids'

/** A button that asks once before it acts, and for a reason if `ask` is given. */
const props = defineProps<{
  label: string
  testid: string
  text?: string
  ask?: string
  primary?: boolean
  run: (asked: { requestId: string; reason: string }) => Promise<unknown>
}>()
const request = ref<string>()
const send = (reason: string) => props.run({ requestId: request.value!, reason })
</script>

<template>
  <button
    type="button"
    class="button"
    :class="{ primary }"
    :data-testid="testid"
    @click="request = requestId()"
  >
    {{ label }}
  </button>
  <ConfirmSheet
    v-if="request"
    :title="label"
    :text="text"
    :ask="ask"
    :confirm="$t('act.confirm')"
    :run="send"
    @close="request = undefined"
  />
</template>
