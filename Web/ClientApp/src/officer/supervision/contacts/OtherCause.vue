<script setup lang="ts">
import { onUnmounted, ref } from 'vue'
import { listenForRefusals } from '@/shared/api/http'

/** Appears in a form once a filed change of contract has held it up: an end for another cause is not held. */
const stated = defineModel<boolean>({ required: true })
const held = ref(false)
stated.value = false
onUnmounted(listenForRefusals((error) => (held.value ||= error.refusal.rule === 'contract.hold')))
</script>

<template>
  <label v-if="held" class="choice">
    <input v-model="stated" type="checkbox" data-testid="other-cause" />
    <span>{{ $t('contacts.contracts.otherCause') }}</span>
  </label>
</template>
