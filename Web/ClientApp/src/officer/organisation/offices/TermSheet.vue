<script setup lang="ts">
import { ref } from 'vue'
import type { OfficeLine } from '@/member/organisation/rights/api'
import { post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import { toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useEdit } from '@/shared/forms/edits/useEdit'
import { nameOf } from '@/shared/pages/people'
import TermFields from './TermFields.vue'

/** Gives a running post its real start and length. */
const props = defineProps<{ line: OfficeLine }>()
const emit = defineEmits<{ close: []; done: [] }>()
const USUAL_YEARS = 3
const { t, term, date } = useFormat()
const { member, role, node, since, until } = props.line
const beganOn = ref(props.line.beganOn ?? toField(since).slice(0, 10))
const reason = ref('')
const yearOf = (day: string) => Number(day.slice(0, 4))
const edit = useEdit({
  beganOn: ['offices.realStart', date],
  years: ['offices.term', (n: number) => t('offices.years', { n })],
})
const stored = edit.begin({
  beganOn: beganOn.value,
  years: until ? yearOf(toField(until)) - yearOf(beganOn.value) : 0,
})
const years = ref(stored.years || USUAL_YEARS)

async function submit() {
  const asked = { member, role, beganOn: beganOn.value, years: years.value, reason: reason.value }
  await edit.save(asked, (values, was) =>
    post('/api/nodes/{id}/offices/term', { ...values, was }, { id: node }),
  )
  emit('done')
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t('offices.correctTerm')"
    :confirm="t('act.save')"
    testid="term-save"
    :run="submit"
    @close="emit('close')"
  >
    <p class="quiet">{{ nameOf(line) }} · {{ term('role', line.role) }}</p>
    <TermFields v-model:years="years" v-model:began-on="beganOn" needs-start />
    <Field v-model="reason" :label="t('offices.termReason')" limit="CorrectTerm.reason" optional />
  </FormSheet>
</template>
