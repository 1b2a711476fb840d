<script setup lang="ts">
import { reactive } from 'vue'
import Purpose from '@/member/registry/data/Purpose.vue'
import { post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import { monthFromNow, topicOf, useMoney } from './money'
import MonthField from './MonthField.vue'
import SelectField from './SelectField.vue'
import TextField from '@/shared/pages/TextField.vue'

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
    <p class="quiet">{{ t(`dues.lines.${kind}`) }}</p>
    <SelectField
      v-if="kind === 'relief'"
      v-model="form.quarters"
      :label="t('dues.relief')"
      :options="options('dues.quarters', [3, 2, 1, 0])"
    />
    <template v-if="kind === 'relief' || kind === 'abroad'">
      <MonthField v-model="form.since" :label="t('dues.since')" :from="-12" :to="12" />
      <label class="field">
        <span>{{ t('dues.howLong') }}</span>
        <input
          v-model.number="form.months"
          class="input"
          type="number"
          min="1"
          :max="kind === 'relief' ? 12 : 60"
          required
        />
      </label>
    </template>
    <TextField
      v-model="form.note"
      :label="t('dues.reason')"
      :optional="kind !== 'relief'"
      autocomplete="off"
    />
    <Purpose v-if="kind === 'relief'" of="hardship" />
  </FormSheet>
</template>
