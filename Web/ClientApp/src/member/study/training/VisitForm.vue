<script setup lang="ts">
import { reactive } from 'vue'
import { post } from '@/shared/api/http'
import type { BaseView } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { fromField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'

/** Adds a time at which a base receives visitors. */
const props = defineProps<{ base: BaseView }>()
const emit = defineEmits<{ close: []; saved: [] }>()
const { t } = useFormat()
const form = reactive({ startsAt: '', host: props.base.hosts[0]!, places: 30 })

async function save() {
  await post(
    '/api/training/bases/{id}/visits',
    { ...form, startsAt: fromField(form.startsAt) },
    { id: props.base.id },
  )
  emit('saved')
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t('training.base.addVisit')"
    :confirm="t('act.save')"
    testid="visit-save"
    draft
    :run="save"
    @close="emit('close')"
  >
    <Field
      v-model="form.startsAt"
      :label="t('training.fields.starts')"
      type="datetime-local"
      name="startsAt"
    />
    <Field v-model="form.host" :label="t('training.base.host')" optional name="host">
      <option v-for="it in base.hosts" :key="it" :value="it">{{ it }}</option>
    </Field>
    <Field
      v-model="form.places"
      :label="t('training.fields.places')"
      type="number"
      min="1"
      max="2000"
      name="places"
    />
  </FormSheet>
</template>
