<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'

/** A new password is a sign-in with both factors, which ends the operator's other sessions. */
const props = defineProps<{ name: string }>()
const emit = defineEmits<{ close: [] }>()
const { t } = useFormat()
const form = ref({ password: '', next: '', code: '' })
async function change() {
  await post('/api/admin/sign-in', { name: props.name, ...form.value })
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t('operators.change')"
    :confirm="t('act.save')"
    testid="admin-change"
    :run="change"
    @close="emit('close')"
  >
    <Field
      v-model="form.password"
      :label="t('operators.current')"
      type="password"
      autocomplete="current-password"
      autocapitalize="off"
    />
    <Field
      v-model="form.next"
      :label="t('operators.next')"
      type="password"
      autocomplete="new-password"
      autocapitalize="off"
    />
    <Field
      v-model="form.code"
      :label="t('operators.code')"
      inputmode="numeric"
      autocomplete="one-time-code"
      autocapitalize="off"
    />
  </FormSheet>
</template>
