<script setup lang="ts">
import { ref } from 'vue'
import { get, post } from '@/shared/api/http'
import type { MeasureView } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'
import AmendButton from '@/shared/pages/AmendButton.vue'
import { fieldsUnder, useEdit } from '@/shared/forms/edits/useEdit'

/** What the issuer can put right about a measure. */
const props = defineProps<{ book: string; measure: MeasureView }>()
const emit = defineEmits<{ done: [] }>()
const FIELDS = ['area', 'task', 'title'] as const
const seen = ({ version, area, task, title }: MeasureView) => ({ version, area, task, title })
const edit = useEdit(fieldsUnder('tasks.wording', FIELDS), async () => {
  const { areas } = await get('/api/task-books/{id}', { id: props.book })
  const measures = areas.flatMap((it) => it.tasks).flatMap((it) => it.measures)
  return measures.find((it) => it.id === props.measure.id) ?? props.measure
})
const form = ref(seen(props.measure))
const save = (asked: { reason: string }) =>
  edit.save(form.value, (values) =>
    post('/api/measures/{id}/correct', { ...asked, ...values }, { id: props.measure.id }),
  )
</script>

<template>
  <AmendButton
    v-if="measure.mayAmend.includes('measureText')"
    kind="measureText"
    :run="save"
    @open="form = edit.begin(seen(measure))"
    @done="emit('done')"
  >
    <Field
      v-for="it in FIELDS"
      :key="it"
      v-model="form[it]"
      :label="$t(`tasks.wording.${it}`)"
      :limit="`CorrectMeasure.${it}`"
    />
    <p class="small quiet">{{ $t('tasks.wording.hint') }}</p>
  </AmendButton>
  <AmendButton
    v-if="measure.mayAmend.includes('measureReopened')"
    kind="measureReopened"
    :run="(asked) => post('/api/measures/{id}/reopen', asked, { id: measure.id })"
    @done="emit('done')"
  >
    <p class="quiet">{{ measure.title }}</p>
  </AmendButton>
</template>
