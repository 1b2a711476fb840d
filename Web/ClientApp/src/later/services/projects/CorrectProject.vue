<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import type { ProjectView } from '@/shared/api/schema'
import AmendButton from '@/shared/pages/AmendButton.vue'
import TextField from '@/shared/pages/TextField.vue'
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
    <TextField v-model="form.title" :label="$t('activity.fields.title')" :most="60" />
    <TextField v-model="form.about" :label="$t('projects.fields.about')" :rows="2" />
    <TextField v-model="form.sites" :label="$t('projects.fields.sites')" optional :most="60" />
    <TextField v-model="form.partners" :label="$t('projects.fields.partners')" optional :most="60" />
    <label class="field">
      <span>{{ $t('projects.fields.places') }}</span>
      <input
        v-model.number="form.places"
        class="input"
        type="number"
        :min="project.taken"
        max="2000"
        required
      />
    </label>
  </AmendButton>
</template>
