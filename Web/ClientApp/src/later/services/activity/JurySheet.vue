<script setup lang="ts">
import { ref } from 'vue'
import { get, post } from '@/shared/api/http'
import type { ActivityPage } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { fromField, toField } from '@/shared/format/time'
import Field from '@/shared/forms/Field.vue'
import Picker, { type Choice } from '../Picker.vue'

/** Names jurors, adds some, or gives them more time. */
const props = defineProps<{ activity: ActivityPage; reload: () => Promise<unknown> }>()
const emit = defineEmits<{ close: [] }>()
const { brief, dueAt, contest } = props.activity
const [jurors, until] = [ref<Choice[]>([]), ref(dueAt ? toField(dueAt) : '')]
const find = async (q?: string) =>
  (await get('/api/activities/{id}/jurors', { id: brief.id, q })).people.filter(
    (it) => !contest?.jurors.some((juror) => juror.member === it.id),
  )

async function send() {
  const jury = { jurors: jurors.value.map((it) => it.id), until: fromField(until.value) }
  await post('/api/activities/{id}/jury', jury, { id: brief.id }).finally(props.reload)
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="$t('activity.bid.nameJury')"
    :confirm="$t('act.confirm')"
    testid="jury-send"
    :run="send"
    @close="emit('close')"
  >
    <p class="quiet">{{ $t('activity.bid.juryHint') }}</p>
    <Field v-model="until" :label="$t('activity.bid.markDeadline')" type="datetime-local" />
    <Picker v-model="jurors" :label="$t('activity.bid.jury')" :find="find" />
  </FormSheet>
</template>
