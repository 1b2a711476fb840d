<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { post } from '@/shared/api/http'
import { refusalOf } from '@/shared/api/refusal'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { digitsOf } from '@/shared/format/number'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { useGet } from '@/shared/reading/useGet'
import { useSession } from '@/shared/stores/session'
import NewPassword from './NewPassword.vue'

const router = useRouter()
const session = useSession()
/** Assumed until the hub says otherwise, so that the form is there at once. */
const { data: ways, failure } = useGet('/api/password/reset')
const bySms = computed(() => (failure.value ? true : ways.value?.bySms))
const phone = ref('')
const sent = ref(false)
const code = ref('')
const next = ref('')

const { busy, refusal, submit } = useCommand(async () => {
  if (!sent.value) {
    await post('/api/password/reset/code', { phone: phone.value })
    sent.value = true
    return
  }
  await post('/api/password/reset', { phone: phone.value, code: digitsOf(code.value), next: next.value })
  // The password is set, whatever becomes of this: without a session, the start page asks for it.
  const refused = await session.signIn(phone.value, next.value).then(() => undefined, refusalOf)
  await router.replace(refused?.rule === 'sign-in.second-step' ? '/second-step' : '/')
})
function startOver() {
  sent.value = false
  code.value = ''
  refusal.value = undefined
}
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ $t('password.forgot.title') }}</h1>
    <form v-if="bySms" class="stack" @submit.prevent="submit">
      <div class="field">
        <label for="phone">{{ $t('password.forgot.phone') }}</label>
        <input
          id="phone"
          v-model="phone"
          class="input"
          type="tel"
          autocomplete="username"
          required
          :readonly="sent"
          aria-describedby="phone-hint"
          data-testid="forgot-phone"
        />
        <p id="phone-hint" class="small quiet" aria-live="polite">
          {{ $t(sent ? 'password.forgot.sent' : 'password.forgot.verified') }}
        </p>
      </div>
      <template v-if="sent">
        <Field
          v-model="code"
          :label="$t('password.forgot.code')"
          optional
          :fault="digitsOf(code).length !== 6 && $t('password.forgot.six')"
          inputmode="numeric"
          autocomplete="one-time-code"
          testid="forgot-code"
        />
        <NewPassword v-model="next" />
      </template>
      <RefusalNote :refusal="refusal" />
      <button class="button primary" :aria-busy="busy" data-testid="forgot-submit">
        {{ $t(sent ? 'password.submit' : 'password.forgot.send') }}
      </button>
      <button v-if="sent" type="button" class="button" @click="startOver">
        {{ $t('password.forgot.again') }}
      </button>
    </form>
    <p>{{ $t(bySms ? 'password.forgot.otherwise' : 'password.forgot.officer') }}</p>
    <RouterLink class="link" to="/sign-in">{{ $t('password.forgot.back') }}</RouterLink>
  </div>
</template>
