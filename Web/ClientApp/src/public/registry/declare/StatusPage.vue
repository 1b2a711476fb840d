<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { refusalOf } from '@/shared/api/refusal'
import { readStatus, type DeclarationStatus } from '@/member/organisation/rights/api'
import type { Refusal } from '@/shared/api/wire'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Status from './Status.vue'

/** Looks after a declaration by its receipt; nothing else leads to it. */
const { t } = useFormat()
const receipt = ref('')
const status = shallowRef<DeclarationStatus>()
const busy = ref(false)
const refusal = ref<Refusal>()

async function look() {
  busy.value = true
  refusal.value = undefined
  try {
    status.value = await readStatus(receipt.value)
  } catch (error) {
    status.value = undefined
    refusal.value = refusalOf(error)
  } finally {
    busy.value = false
  }
}
</script>

<template>
  <div class="page stack narrow">
    <h1>{{ t('declare.look') }}</h1>
    <form class="card stack" @submit.prevent="look">
      <div class="field">
        <label for="receipt">{{ t('declare.receipt') }}</label>
        <input
          id="receipt"
          v-model="receipt"
          class="input figure"
          autocomplete="off"
          autocapitalize="characters"
          spellcheck="false"
          maxlength="40"
          required
          data-testid="receipt"
        />
      </div>
      <RefusalNote :refusal="refusal" />
      <button class="button primary" :aria-busy="busy" data-testid="receipt-look">
        {{ t('declare.look') }}
      </button>
    </form>
    <Status v-if="status" :status="status" />
    <RouterLink class="link" to="/declare">{{ t('declare.title') }}</RouterLink>
  </div>
</template>
