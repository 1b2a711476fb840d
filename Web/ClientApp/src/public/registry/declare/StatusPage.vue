<script setup lang="ts">
import { ref } from 'vue'
import { readStatus } from '@/member/organisation/rights/api'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useReader } from '@/shared/reading/useReader'
import Status from './Status.vue'

/** Looks after a declaration by its receipt; nothing else leads to it. */
const { t } = useFormat()
const receipt = ref('')

const {
  data: status,
  busy,
  failure: refusal,
  load: look,
} = useReader(() => readStatus(receipt.value), { key: () => receipt.value, when: () => false })
</script>

<template>
  <div class="page stack narrow">
    <h1>{{ t('declare.look') }}</h1>
    <form class="card stack" @submit.prevent="look">
      <Field
        v-model="receipt"
        :label="t('declare.receipt')"
        autocapitalize="characters"
        spellcheck="false"
        testid="receipt"
      />
      <RefusalNote :refusal="refusal" />
      <button class="button primary" :aria-busy="busy" data-testid="receipt-look">
        {{ t('declare.look') }}
      </button>
    </form>
    <Status v-if="status" :status="status" />
    <RouterLink class="link" to="/declare">{{ t('declare.title') }}</RouterLink>
  </div>
</template>
