<script setup lang="ts">
import { ref } from 'vue'
import { fileCorrection } from '@/member/registry/data/api'
import { post } from '@/shared/api/http'
import { refusalOf } from '@/shared/api/refusal'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'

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
    <label class="field">
      <span>{{ t('me.phone.next') }}</span>
      <input v-model="phone" class="input" type="tel" autocomplete="tel" required data-testid="phone-new" />
    </label>
    <label class="field">
      <span>{{ t('me.phone.password') }}</span>
      <input
        v-model="password"
        class="input"
        type="password"
        autocomplete="current-password"
        required
        data-testid="phone-password"
      />
    </label>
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
    <label class="field">
      <span>{{ t('me.phone.code') }}</span>
      <input
        v-model="code"
        class="input"
        inputmode="numeric"
        autocomplete="one-time-code"
        required
        data-testid="phone-code"
      />
    </label>
  </FormSheet>
</template>
