<script setup lang="ts">
import { reactive, shallowRef } from 'vue'
import { PICTURE_TYPES } from '@/member/gatherings/room/picture'
import { preparePicture } from '@/member/gatherings/room/preparePicture'
import { post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'

const props = defineProps<{ id: string; step?: string; reload: () => Promise<unknown> }>()
const emit = defineEmits<{ close: [] }>()
const { t, date } = useFormat()
const form = reactive({ text: '', step: false, done: false })
const files = shallowRef<File[]>([])
/** After a refusal, no picture is sent again. */
const sent = new Map<File, string>()
const choose = (event: Event) => (files.value = [...((event.target as HTMLInputElement).files ?? [])])

async function send() {
  const at = { id: props.id }
  for (const file of files.value.filter((it) => !sent.has(it))) {
    // What the browser cannot draw goes as it is, and the hub says what is wrong with it.
    const { picture } = await preparePicture(file).catch(() => ({ picture: file }))
    sent.set(file, (await post('/api/projects/{id}/pictures', picture, at)).id)
  }
  await post(
    '/api/projects/{id}/report',
    { ...form, pictures: files.value.map((it) => sent.get(it)!) },
    at,
  ).finally(props.reload)
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t('projects.report')"
    :confirm="t('activity.send')"
    testid="report-send"
    :draft="step ?? true"
    :run="send"
    @close="emit('close')"
  >
    <Field
      v-model="form.text"
      :label="t('projects.fields.progress')"
      limit="ReportProgress.text"
      :hint="t('projects.reportHint')"
      testid="report-text"
    />
    <Field
      :label="t('projects.fields.pictures')"
      type="file"
      :accept="PICTURE_TYPES.join()"
      multiple
      testid="report-pictures"
      @change="choose"
    />
    <div class="choices">
      <label v-if="step" class="choice"
        ><input v-model="form.step" type="checkbox" /><span>{{
          t('projects.ahead', { day: date(step) })
        }}</span></label
      >
      <label class="choice"
        ><input v-model="form.done" type="checkbox" /><span>{{ t('projects.finished') }}</span></label
      >
    </div>
  </FormSheet>
</template>
