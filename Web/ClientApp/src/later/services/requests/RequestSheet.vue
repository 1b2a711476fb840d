<script setup lang="ts">
import { computed, onMounted, reactive, ref } from 'vue'
import { useRouter } from 'vue-router'
import { casePath } from '@/member/cases/api'
import Readership from '@/member/cases/Readership.vue'
import { useCaseWords } from '@/member/cases/useCaseWords'
import { useReadership } from '@/member/cases/useReadership'
import { newReceipt } from '@/member/organisation/rights/api'
import { post } from '@/shared/api/http'
import type { AgencyView, OfferedService } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { keepFields } from '@/shared/pages/useKeptText'
import Papers from './Papers.vue'

export interface Question {
  id: string
  subject: string
  text: string
}

/** The one form: what to bring, how long it takes, two lines, and who will read them. */
const props = defineProps<{
  agencies: AgencyView[]
  agency?: AgencyView
  service?: OfferedService
  question?: Question
  atCounter: boolean
}>()
const emit = defineEmits<{ close: []; filed: [code: string] }>()
const { t } = useFormat()
const { lastDay } = useCaseWords()
const router = useRouter()
const subject = ref(props.question?.subject ?? '')
const text = ref(props.question?.text ?? '')
// What is typed for one visitor must not meet the next.
const forget = keepFields(
  `request.${props.service?.name}`,
  props.atCounter || props.question ? {} : { subject, text },
)
const named = ref(false)
const unit = ref(props.agency?.units[0]?.id)
const visitor = reactive({ name: '', phone: '', code: newReceipt() })
const bodies = computed(() =>
  props.agencies
    .filter((it) => it.id === props.agency?.id || props.service?.partners.includes(it.id))
    .map((it) => it.name)
    .join(t('cases.comma')),
)
const written = () => ({
  service: props.service?.id,
  subject: subject.value,
  text: text.value,
  named: named.value,
  unit: unit.value,
  question: props.question?.id,
  visitor: props.atCounter ? { ...visitor } : undefined,
})
const { readership, fault, preview } = useReadership(written, (it) =>
  post('/api/service-requests/preview', it),
)
onMounted(preview)

async function send() {
  const { id } = await post('/api/service-requests', { ...written() })
  forget()
  if (props.atCounter) emit('filed', visitor.code)
  else await router.push(casePath(id))
}
</script>

<template>
  <FormSheet
    :title="service?.name ?? t('requests.other')"
    :confirm="t(unit ? 'requests.order' : 'requests.send')"
    testid="request-send"
    :fault="fault"
    :run="send"
    @close="emit('close')"
  >
    <template v-if="service">
      <p class="quiet">{{ bodies }} · {{ t('requests.usual', { n: service.usualDays }) }}</p>
      <Papers :papers="service.papers" />
    </template>
    <Field
      v-else
      v-model="subject"
      :label="t('requests.subject')"
      limit="FileServiceRequest.subject"
      testid="request-subject"
    />
    <Field v-if="unit" v-model="unit" :label="t('requests.unit')" optional>
      <option v-for="it in agency!.units" :key="it.id" :value="it.id">{{ it.name }}</option>
    </Field>
    <template v-if="atCounter">
      <Field
        v-model="visitor.name"
        :label="t('requests.counter.name')"
        limit="CounterVisitor.name"
        testid="visitor-name"
      />
      <Field v-model="visitor.phone" :label="t('requests.counter.phone')" optional type="tel" />
    </template>
    <Field
      v-model="text"
      :label="t('requests.text')"
      limit="FileServiceRequest.text"
      :hint="t(unit ? 'cases.readers.all' : 'requests.passedOn')"
      testid="request-text"
    />
    <label v-if="!unit" class="row tick">
      <input v-model="named" type="checkbox" data-testid="request-named" />
      {{ t(atCounter ? 'requests.counter.named' : 'requests.named') }}
    </label>
    <template v-if="readership">
      <Readership :node-name="readership.nodeName" :officers="readership.officers" />
      <p class="small quiet">{{ t('requests.dueBy', { day: lastDay(readership.dueAt) }) }}</p>
    </template>
  </FormSheet>
</template>

<style scoped>
.tick {
  flex-wrap: nowrap;
  min-height: 2.75rem;
}
.tick input {
  flex: none;
  width: 1.25rem;
  height: 1.25rem;
  accent-color: var(--ink);
}
</style>
