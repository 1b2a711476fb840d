<script setup lang="ts">
import { reactive } from 'vue'
import { post } from '@/shared/api/http'
import type { DuesRequest } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import FactList from '@/member/dues/FactList.vue'
import { topicOf, useMoney } from '@/member/dues/money'
import Field from '@/shared/forms/Field.vue'
import { nameOf } from '@/shared/pages/people'

const props = defineProps<{ request: DuesRequest; base?: string }>()
const emit = defineEmits<{ close: [] }>()
const { t, span } = useMoney()
const form = reactive({ grant: true, answer: '' })
const { kind } = props.request
const topic = topicOf(props.request)
const isFinding = kind === 'case' || kind === 'dispute'
const hasGuidance = isFinding || kind === 'identity' || kind === 'ownBase' || kind === 'ownCash'

async function decide() {
  await post('/api/dues/requests/{id}', form, { id: props.request.id })
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t(`dues.requests.${topic}`)"
    :confirm="t('act.confirm')"
    testid="dues-decide"
    :run="decide"
    @close="emit('close')"
  >
    <FactList
      :rows="[
        [t('dues.name'), nameOf(request)],
        [
          t(request.until || kind === 'dispute' ? 'dues.months' : 'dues.since'),
          kind !== 'identity' && span(request.since, request.until),
        ],
        [t('dues.base'), base],
        [t('dues.relief'), kind === 'relief' && t(`dues.quarters.${request.quarters}`)],
        [t('funds.memo'), request.note],
      ]"
    />
    <p v-if="hasGuidance" class="small quiet">{{ t(`funds.${topic}.line`) }}</p>
    <div class="choices">
      <label v-for="it in ['yes', 'no']" :key="it" class="choice">
        <input v-model="form.grant" type="radio" name="grant" :value="it === 'yes'" /><span>{{
          t(`funds.${hasGuidance ? topic : 'request'}.${it}`)
        }}</span>
      </label>
    </div>
    <Field
      v-model="form.answer"
      :label="t('funds.answer')"
      limit="DecideDues.answer"
      :optional="form.grant && !isFinding"
    />
  </FormSheet>
</template>
