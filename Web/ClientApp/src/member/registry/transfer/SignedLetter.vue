<script setup lang="ts">
import { ref, watch } from 'vue'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'
import { useGet } from '@/shared/reading/useGet'
import type { Transfer } from './api'
import QrCode from '@/shared/pages/QrCode.vue'
import { post } from '@/shared/api/http'
import CopyField from '@/shared/components/CopyField.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'

/** What goes to another installation: the letter of a member who leaves, or the receipt for one who came. */
const props = defineProps<{ item: Transfer }>()
const { t } = useFormat()
const { data, load } = useGet('/api/transfers/{id}/letter', () => ({ id: props.item.id }))
watch(() => props.item, load)
const partner = ref('')
const { busy, refusal, submit, attach } = useForm(() =>
  post('/api/transfers/{id}/letter', { partner: partner.value }, { id: props.item.id }).then(load),
)
</script>

<template>
  <section v-if="data?.link" class="card stack" data-testid="signed-letter">
    <h2>{{ t(`transfer.signed.${item.kind}`) }}</h2>
    <p>{{ t(`transfer.signed.${item.kind}Line`, { name: data.partner ?? '' }) }}</p>
    <QrCode class="code" :address="data.link" :aria-label="t(`transfer.signed.${item.kind}`)" />
    <CopyField :label="t('transfer.signed.copy')" :text="data.link" />
  </section>
  <form v-else-if="data?.partners.length" :ref="attach" class="card stack" @submit.prevent="submit">
    <h2>{{ t('transfer.signed.out') }}</h2>
    <Field v-model="partner" :label="t('transfer.signed.to')" testid="letter-partner">
      <option v-for="it in data.partners" :key="it.id" :value="it.id">{{ it.name }}</option>
    </Field>
    <p class="small quiet">{{ t('transfer.signed.holds') }}</p>
    <RefusalNote :refusal="refusal" />
    <p>
      <button class="button" :aria-busy="busy" data-testid="letter-sign">
        {{ t('transfer.signed.issue') }}
      </button>
    </p>
  </form>
</template>

<style scoped>
.code {
  width: min(100%, 400px);
}
</style>
