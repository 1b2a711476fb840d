<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import type { ProjectView } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'
import AmendButton from '@/shared/pages/AmendButton.vue'
import { fieldsUnder, useEdit } from '@/shared/forms/edits/useEdit'

const props = defineProps<{ project: ProjectView }>()
const emit = defineEmits<{ done: [] }>()
const seen = ({ brief, about, sites, partners, places }: ProjectView) => ({
  title: brief.title,
  about,
  sites,
  partners,
  places,
})
const edit = useEdit({
  title: 'activity.fields.title',
  ...fieldsUnder('projects.fields', ['about', 'sites', 'partners', 'places']),
})
const form = ref(seen(props.project))
const save = (asked: { reason: string }) =>
  edit.save(form.value, (values, was) =>
    post('/api/projects/{id}/correct', { ...asked, ...values, was }, { id: props.project.brief.id }),
  )
</script>

<template>
  <AmendButton kind="projectText" :run="save" @open="form = edit.begin(seen(project))" @done="emit('done')">
    <Field v-model="form.title" :label="$t('activity.fields.title')" limit="CorrectProject.title" />
    <Field v-model="form.about" :label="$t('projects.fields.about')" limit="CorrectProject.about" />
    <Field v-model="form.sites" :label="$t('projects.fields.sites')" limit="CorrectProject.sites" optional />
    <Field
      v-model="form.partners"
      :label="$t('projects.fields.partners')"
      limit="CorrectProject.partners"
      optional
    />
    <Field
      v-model="form.places"
      :label="$t('projects.fields.places')"
      type="number"
      :min="project.taken"
      max="2000"
    />
  </AmendButton>
</template>
