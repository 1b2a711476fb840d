<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import type { DuesRequest } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { monthFromNow, useMoney } from '@/member/dues/money'
import MonthField from '@/member/dues/MonthField.vue'
import ConcernRow from '@/member/now/ConcernRow.vue'
import Field from '@/shared/forms/Field.vue'
import { nameOf } from '@/shared/pages/people'

/** Relief, quarterly payment and stays abroad that this desk has granted, and the way to end each. */
defineProps<{ grants: DuesRequest[] }>()
const emit = defineEmits<{ ended: [] }>()
const { t, span } = useMoney()
const form = ref<{ grant: DuesRequest; whole: boolean; from: string; reason: string }>()
const titleOf = (it: DuesRequest) => `${nameOf(it)} · ${t(`dues.requests.${it.kind}`)}`

async function end() {
  const { grant, whole, from, reason } = form.value!
  await post('/api/dues/requests/{id}/end', { reason, from: whole ? undefined : from }, { id: grant.id })
  form.value = undefined
  emit('ended')
}
</script>

<template>
  <details class="card fold" data-testid="dues-grants">
    <summary>{{ t('funds.granted.title', { n: grants.length }) }}</summary>
    <ul class="list">
      <ConcernRow v-for="it in grants" :key="it.id" :what="titleOf(it)" :line="span(it.since, it.until)">
        <button
          type="button"
          class="button slim"
          @click="form = { grant: it, whole: false, from: monthFromNow(), reason: '' }"
        >
          {{ t('funds.granted.end') }}
        </button>
      </ConcernRow>
    </ul>
  </details>
  <FormSheet
    v-if="form"
    :title="titleOf(form.grant)"
    :confirm="t('act.confirm')"
    testid="grant-end"
    :run="end"
    @close="form = undefined"
  >
    <div class="choices">
      <label v-for="it in ['fromMonth', 'whole']" :key="it" class="choice">
        <input v-model="form.whole" type="radio" name="whole" :value="it === 'whole'" /><span>{{
          t(`funds.granted.${it}`)
        }}</span>
      </label>
    </div>
    <MonthField
      v-if="!form.whole"
      v-model="form.from"
      :label="t('funds.granted.from')"
      :from="-12"
      :to="12"
    />
    <Field v-model="form.reason" :label="t('dues.reason')" limit="EndDuesGrant.reason" />
    <p class="small quiet">{{ t('funds.granted.line') }}</p>
  </FormSheet>
</template>
