<script setup lang="ts">
import { reactive } from 'vue'
import Purpose from '@/member/registry/data/Purpose.vue'
import { post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import Field from '@/shared/forms/Field.vue'
import { monthFromNow, topicOf, useMoney } from './money'
import MonthField from './MonthField.vue'
import SelectField from './SelectField.vue'
import { WaitsFor } from '@/member/core/flows/lazy'

/** A request that goes to the secretary. */
const props = defineProps<{
  kind: 'relief' | 'quarterly' | 'abroad' | 'late' | 'dispute'
  receipt?: string
}>()
const emit = defineEmits<{ close: [] }>()
const { t, options } = useMoney()
const form = reactive({ since: monthFromNow(), months: 6, quarters: 2, note: '' })

async function send() {
  await post('/api/me/dues/requests', { ...props, ...form })
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t(`dues.requests.${topicOf(props)}`)"
    :confirm="t('dues.send')"
    testid="dues-ask"
    :run="send"
    @close="emit('close')"
  >
    <WaitsFor flow="duesRequest" />
    <p class="quiet">{{ t(`dues.lines.${kind}`) }}</p>
    <SelectField
      v-if="kind === 'relief'"
      v-model="form.quarters"
      :label="t('dues.relief')"
      :options="options('dues.quarters', [3, 2, 1, 0])"
    />
    <template v-if="kind === 'relief' || kind === 'abroad'">
      <MonthField v-model="form.since" :label="t('dues.since')" :from="-12" :to="12" />
      <Field
        v-model="form.months"
        :label="t('dues.howLong')"
        type="number"
        min="1"
        :max="kind === 'relief' ? 12 : 60"
      />
    </template>
    <Field
      v-model="form.note"
      :label="t('dues.reason')"
      limit="RequestDues.note"
      :optional="kind !== 'relief'"
    />
    <Purpose v-if="kind === 'relief'" of="hardship" />
  </FormSheet>
</template>
