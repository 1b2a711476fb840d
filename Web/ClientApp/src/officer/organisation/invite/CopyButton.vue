<script setup lang="ts">
import { ref } from 'vue'
import { copyText } from '@/shared/components/copy'
import CopyField from '@/shared/components/CopyField.vue'
import Sheet from '@/shared/components/Sheet.vue'

/** Copies a text. Where the browser does not allow that, it is shown to be selected. */
defineOptions({ inheritAttrs: false })
const props = defineProps<{ label: string; text: string }>()
const state = ref<'copied' | 'shown'>()
async function copy() {
  try {
    await copyText(props.text)
    state.value = 'copied'
  } catch {
    state.value = 'shown'
  }
}
</script>

<template>
  <button type="button" class="button" v-bind="$attrs" aria-live="polite" @click="copy">
    {{ state === 'copied' ? $t('invite.copied') : label }}
  </button>
  <Sheet v-if="state === 'shown'" :title="label" @close="state = undefined">
    <CopyField :label="$t('invite.copyByHand')" :text="text" />
    <button type="button" class="button" @click="state = undefined">{{ $t('act.close') }}</button>
  </Sheet>
</template>
