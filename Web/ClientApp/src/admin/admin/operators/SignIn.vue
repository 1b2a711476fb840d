<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import QrCode from '@/shared/pages/QrCode.vue'
import { post } from '@/shared/api/http'
import type { AuthenticatorKey, Operator } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'

/** An operator's sign-in. The first one trades the code from the command line for a password and a second factor. */
defineProps<{ expired: boolean }>()
const emit = defineEmits<{ done: [Operator] }>()
const { t } = useFormat()
const first = ref(false)
const key = shallowRef<AuthenticatorKey>()
const form = ref({ name: '', password: '', code: '', next: '' })
const { busy, refusal, submit } = useCommand(async () => {
  const { name, password, code, next } = form.value
  if (first.value && !key.value) key.value = await post('/api/admin/key', { name, password })
  else emit('done', await post('/api/admin/sign-in', { name, password, code, ...(first.value && { next }) }))
})
function turn() {
  first.value = !first.value
  key.value = refusal.value = undefined
  form.value = { name: form.value.name, password: '', code: '', next: '' }
}
</script>

<template>
  <form class="page stack" @submit.prevent="submit">
    <img src="/icons/hub.svg" alt="" width="40" height="40" />
    <header>
      <h1>{{ t(first ? 'operators.first' : 'operators.title') }}</h1>
      <p class="quiet">
        {{ t(`operators.lead.${key ? 'key' : first ? 'first' : expired ? 'expired' : 'usual'}`) }}
      </p>
    </header>
    <template v-if="key">
      <QrCode :address="key.address" :aria-label="t('act.qr')" />
      <p class="small quiet">
        {{ t('operators.key') }} <code data-testid="admin-key">{{ key.key.replace(/.{4}/g, '$& ') }}</code>
      </p>
    </template>
    <template v-else>
      <Field
        v-model="form.name"
        :label="t('operators.name')"
        autocomplete="username"
        testid="admin-user"
        autocapitalize="off"
      />
      <Field
        v-model="form.password"
        :label="t(first ? 'operators.firstCode' : 'operators.password')"
        :type="first ? 'text' : 'password'"
        :autocomplete="first ? 'off' : 'current-password'"
        testid="admin-password"
        autocapitalize="off"
      />
    </template>
    <Field
      v-if="key"
      v-model="form.next"
      :label="t('operators.next')"
      type="password"
      autocomplete="new-password"
      testid="admin-next"
      autocapitalize="off"
    />
    <Field
      v-if="key || !first"
      v-model="form.code"
      :label="t('operators.code')"
      inputmode="numeric"
      autocomplete="one-time-code"
      testid="admin-code"
      autocapitalize="off"
    />
    <RefusalNote :refusal="refusal" />
    <button class="button primary wide" :aria-busy="busy" data-testid="admin-submit">
      {{ t(first && !key ? 'operators.goOn' : 'operators.signIn') }}
    </button>
    <button type="button" class="link" data-testid="admin-first" @click="turn">
      {{ t(first ? 'operators.back' : 'operators.first') }}
    </button>
    <p v-if="!first" class="small quiet">{{ t('operators.lost') }}</p>
  </form>
</template>

<style scoped>
.page {
  gap: 16px;
  max-width: 26rem;
  margin: 6vh auto 0;
}
svg {
  width: 200px;
  margin-inline: auto;
}
</style>
