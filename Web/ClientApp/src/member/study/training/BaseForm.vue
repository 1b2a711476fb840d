<script setup lang="ts">
import { reactive } from 'vue'
import { post } from '@/shared/api/http'
import type { BaseView } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useEdit } from '@/shared/forms/edits/useEdit'

/** Edits a training base, or creates one for `node`. */
const props = defineProps<{ node: string; base?: BaseView }>()
const emit = defineEmits<{ close: []; saved: [] }>()
const { t } = useFormat()
const edit = useEdit({
  name: 'training.fields.title',
  address: 'training.base.address',
  about: 'training.base.about',
  hosts: 'training.base.hostLines',
})
if (props.base) edit.begin(props.base)
const form = reactive({
  name: props.base?.name ?? '',
  address: props.base?.address ?? '',
  about: props.base?.about ?? '',
  hosts: props.base?.hosts.join('\n') ?? '',
})

async function save() {
  const body = { ...form, hosts: form.hosts.split('\n').filter((it) => it.trim()) }
  if (props.base)
    await edit.save(body, (values, was) =>
      post('/api/training/bases/{id}', { ...values, was }, { id: props.base!.id }),
    )
  else await post('/api/nodes/{id}/training/bases', body, { id: props.node })
  emit('saved')
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t('training.fields.base')"
    :confirm="t('act.save')"
    testid="base-save"
    :draft="!base && node"
    :run="save"
    @close="emit('close')"
  >
    <Field v-model="form.name" :label="t('training.fields.title')" limit="SaveBase.name" />
    <Field v-model="form.address" :label="t('training.base.address')" limit="SaveBase.address" />
    <Field v-model="form.about" :label="t('training.base.about')" limit="SaveBase.about" optional />
    <Field
      v-model="form.hosts"
      :label="t('training.base.hostLines')"
      limit="SaveBase.hosts"
      :rows="2"
      name="hosts"
    />
  </FormSheet>
</template>
