<script setup lang="ts">
import { ref } from 'vue'
import { newReceipt } from '@/member/organisation/rights/api'
import { post } from '@/shared/api/http'
import { sharedOrigin } from '@/shared/pages/https'
import CopyField from '@/shared/components/CopyField.vue'
import FormSheet from '@/shared/components/FormSheet.vue'

/** Replaces a code or link that an officer has seen. The new one is shown first, so a lost answer locks nobody out. */
const props = defineProps<{ kind: 'code' | 'link'; code: string }>()
const emit = defineEmits<{ replaced: [code: string] }>()
const next = ref<string>()
const shown = (code: string) => (props.kind === 'code' ? code : `${sharedOrigin()}/services/agency#${code}`)

async function replace() {
  const [code, isCode] = [next.value!, props.kind === 'code']
  const asked = { code: props.code, next: code }
  try {
    await post(isCode ? '/api/case-code/replace' : '/api/agency-link/replace', asked)
  } catch (error) {
    // An earlier try may have got through.
    await post(isCode ? '/api/case-code' : '/api/agency-link/parts', { code }).catch(() =>
      Promise.reject(error),
    )
  }
  next.value = undefined
  emit('replaced', code)
}
</script>

<template>
  <section class="card stack">
    <p class="small quiet">{{ $t(`cases.replace.${kind}.why`) }}</p>
    <button type="button" class="button slim" data-testid="code-replace" @click="next = newReceipt()">
      {{ $t(`cases.replace.${kind}.title`) }}
    </button>
    <FormSheet
      v-if="next"
      :title="$t(`cases.replace.${kind}.title`)"
      :confirm="$t('cases.replace.confirm')"
      testid="code-replace-send"
      :run="replace"
      @close="next = undefined"
    >
      <CopyField :label="$t(`cases.replace.${kind}.keep`)" :text="shown(next)" />
    </FormSheet>
  </section>
</template>
