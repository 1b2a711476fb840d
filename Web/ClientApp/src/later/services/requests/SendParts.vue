<script setup lang="ts">
import { computed, ref } from 'vue'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'
import { post } from '@/shared/api/http'
import type { BrokerView, CaseView } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import AgencyChoice from './AgencyChoice.vue'

/** One click sends a request on: the agencies that the service needs are ticked, and the text is there to be read over. */
const props = defineProps<{ view: CaseView; broker: BrokerView; named: boolean }>()
const emit = defineEmits<{ done: [] }>()
const { t } = useFormat()
const { id, subject, parts } = props.view.summary
const usual = parts.length ? [] : props.broker.usual
const chosen = ref([...usual])
const free = computed(() =>
  props.broker.agencies.filter(
    (it) => !props.view.summary.parts.some((part) => part.side === it.id && !part.outcome),
  ),
)
const filer = props.view.parties.find((it) => it.role === 'owner')!.name
const request = `${subject}\n${props.view.entries[0]!.text}`
const text = ref(props.named ? request : request.replaceAll(filer, t('requests.broker.filer')))

const { busy, refusal, submit, attach } = useForm(async () => {
  await post('/api/service-requests/{id}/parts', { agencies: chosen.value, text: text.value }, { id })
  emit('done')
})
</script>

<template>
  <form :ref="attach" class="stack" @submit.prevent="submit">
    <AgencyChoice
      v-model="chosen"
      :label="t('requests.broker.to')"
      :agencies="usual.length ? free.filter((it) => usual.includes(it.id)) : free"
    />
    <details v-if="usual.length && free.length > usual.length" class="fold">
      <summary>{{ t('requests.broker.others') }}</summary>
      <AgencyChoice
        v-model="chosen"
        :label="t('requests.broker.others')"
        :agencies="free.filter((it) => !usual.includes(it.id))"
      />
    </details>
    <Field
      v-model="text"
      :label="t('requests.broker.text')"
      limit="SendParts.text"
      :hint="t('requests.broker.readers')"
      testid="parts-text"
    />
    <RefusalNote :refusal="refusal" />
    <button
      class="button"
      :class="{ primary: view.summary.state === 'filed' }"
      :aria-busy="busy"
      data-testid="parts-send"
    >
      {{ chosen.length > 1 ? t('requests.broker.sendTo', { n: chosen.length }) : t('requests.broker.send') }}
    </button>
  </form>
</template>
