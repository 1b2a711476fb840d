<script setup lang="ts">
import { ref } from 'vue'
import { fileCorrection } from '@/member/registry/data/api'
import { post } from '@/shared/api/http'
import { refusalOf } from '@/shared/api/refusal'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'

/** A new phone number: proved by a code sent to it, or, where the hub cannot do that, confirmed by an officer. */
const emit = defineEmits<{ done: [said: string]; close: [] }>()
const FOR_AN_OFFICER = ['phone.by-officer', 'phone.taken']
const { t } = useFormat()
const phone = ref('')
const password = ref('')
const code = ref<string>()

async function begin() {
  try {
    await post('/api/me/phone/change/code', { phone: phone.value, password: password.value })
    code.value = ''
  } catch (error) {
    if (!FOR_AN_OFFICER.includes(refusalOf(error).rule)) throw error
    await fileCorrection({ field: 'phone', wanted: phone.value, reason: t('me.phone.reason') })
    emit('done', t('me.phone.asked', { phone: phone.value }))
  }
}

async function confirm() {
  await post('/api/me/phone/change', { code: code.value! })
  emit('done', t('me.phone.changed'))
}
</script>

<template>
  <FormSheet
    v-if="code === undefined"
    :title="t('me.phone.change')"
    :confirm="t('me.phone.go')"
    testid="phone-next"
    :run="begin"
    @close="emit('close')"
  >
    <Field v-model="phone" :label="t('me.phone.next')" type="tel" autocomplete="tel" testid="phone-new" />
    <Field
      v-model="password"
      :label="t('me.phone.password')"
      type="password"
      autocomplete="current-password"
      testid="phone-password"
    />
  </FormSheet>
  <FormSheet
    v-else
    :title="t('me.phone.change')"
    :confirm="t('me.phone.confirm')"
    testid="phone-confirm"
    :run="confirm"
    @close="emit('close')"
  >
    <p>{{ t('me.phone.sent', { phone }) }}</p>
    <Field
      v-model="code"
      :label="t('me.phone.code')"
      inputmode="numeric"
      autocomplete="one-time-code"
      testid="phone-code"
    />
  </FormSheet>
</template>
