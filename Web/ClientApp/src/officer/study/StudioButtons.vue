<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import type { StudioRow } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import { useEdit } from '@/shared/forms/edits/useEdit'

/** Corrects or removes a studio. */
const props = defineProps<{ studio: StudioRow }>()
const emit = defineEmits<{ done: [] }>()
const seen = ({ name, about }: StudioRow) => ({ name, about })
const edit = useEdit({ name: 'study.desk.studioName', about: 'study.desk.about' })
const form = ref(seen(props.studio))
const save = () =>
  edit.save(form.value, (values, was) =>
    post('/api/study/studios/{id}/correct', { ...values, was }, { id: props.studio.id }),
  )
</script>

<template>
  <div class="row">
    <ActButton
      :label="$t('study.desk.editStudio')"
      :confirm="$t('act.save')"
      testid="studio-correct"
      :run="save"
      @open="form = edit.begin(seen(studio))"
      @done="emit('done')"
    >
      <Field v-model="form.name" :label="$t('study.desk.studioName')" limit="CorrectStudio.name" />
      <Field v-model="form.about" :label="$t('study.desk.about')" limit="CorrectStudio.about" optional />
    </ActButton>
    <ActButton
      :label="$t('study.desk.removeStudio')"
      testid="studio-remove"
      :run="() => post('/api/study/studios/{id}/remove', {}, { id: studio.id })"
      @done="emit('done')"
    >
      <p>{{ studio.name }}</p>
    </ActButton>
  </div>
</template>
