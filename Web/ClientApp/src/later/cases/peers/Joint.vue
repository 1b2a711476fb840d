<script setup lang="ts">
import { ref, watch } from 'vue'
import AccordText from '@/member/cases/AccordText.vue'
import OwnSteps from '@/member/cases/OwnSteps.vue'
import { post } from '@/shared/api/http'
import type { CaseView, JointStep } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Field from '@/shared/forms/Field.vue'
import { useGet } from '@/shared/reading/useGet'

/** The part of a joint case's page that other cases don't have: the yes or no, and the outcome. */
const props = defineProps<{ view: CaseView; code?: string }>()
const emit = defineEmits<{ changed: [] }>()
const { id } = props.view.summary
const { data, load } = useGet('/api/joint-cases/{id}', () => ({ id }))
watch(() => props.view, load)
const text = ref<string>()

async function take(step: JointStep) {
  try {
    const version = data.value?.outcome?.version
    await post('/api/joint-cases/{id}/steps', { step, text: text.value, version }, { id })
    text.value = undefined
  } finally {
    emit('changed')
  }
}
const press = (step: JointStep) =>
  step === 'propose' ? (text.value = data.value?.outcome?.text ?? '') : take(step)
</script>

<template>
  <section v-if="data && (data.outcome || data.may.length)" class="card stack" data-testid="joint">
    <h2>{{ $t(data.may.includes('yes') ? 'peers.asked' : 'peers.outcome') }}</h2>
    <AccordText v-if="data.outcome" :view="view" :accord="data.outcome" />
    <p v-else class="quiet">{{ $t(data.may.includes('yes') ? 'peers.noReason' : 'peers.noOutcome') }}</p>
    <OwnSteps
      words="peers"
      :steps="data.may"
      :main="text === undefined ? data.may.find((it) => it === 'yes' || it === 'accept') : undefined"
      :press="press"
    />
    <p v-if="data.may.includes('helpful')" class="small quiet">{{ $t('cases.readers.two') }}</p>
    <FormSheet
      v-if="text !== undefined"
      :title="$t('peers.do.propose')"
      :confirm="$t('cases.send')"
      testid="joint-send"
      :run="() => take('propose')"
      @close="text = undefined"
    >
      <Field
        v-model="text"
        :label="$t('peers.outcome')"
        limit="TakeJointStep.text"
        :hint="$t('cases.readers.two')"
        testid="joint-text"
      />
    </FormSheet>
  </section>
</template>
