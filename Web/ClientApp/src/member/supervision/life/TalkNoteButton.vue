<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useEdit } from '@/shared/forms/edits/useEdit'
import ActButton from '@/shared/pages/ActButton.vue'

/** Writes, corrects or removes the note of a talk that the reader recorded. */
const props = defineProps<{ talk: { id: string; note?: string }; other: string }>()
const emit = defineEmits<{ done: [] }>()
const { t } = useFormat()
const edit = useEdit({ note: 'life.talkNote.label' })
const form = ref({ note: '' })
const save = () =>
  edit.save(form.value, (values, was) =>
    post('/api/me/talks/{id}/note', { ...values, was }, { id: props.talk.id }),
  )
</script>

<template>
  <ActButton
    :label="t(talk.note ? 'life.talkNote.edit' : 'life.talkNote.add')"
    :confirm="t('act.save')"
    testid="talk-note"
    :run="save"
    @open="form = edit.begin({ note: talk.note ?? '' })"
    @done="emit('done')"
  >
    <Field
      v-model="form.note"
      :label="t('life.talkNote.label')"
      limit="CorrectTalkNote.note"
      optional
      :hint="t('life.talkNote.readers', { name: other })"
      testid="talk-note-text"
    />
    <p v-if="talk.note" class="small quiet">{{ t('life.talkNote.remove') }}</p>
  </ActButton>
</template>
