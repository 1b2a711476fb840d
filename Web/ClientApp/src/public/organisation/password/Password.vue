<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { ownPath } from '@/public/organisation/sign-in/ownPath'
import { get } from '@/shared/api/http'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { useSession } from '@/shared/stores/session'
import NewPassword from './NewPassword.vue'

const router = useRouter()
const session = useSession()
const current = ref('')
const next = ref('')
const first = session.me?.mustChange === true
/** Somebody whom the company has signed in has no password to type. */
const none = ref(false)
if (!first)
  get('/api/me/identities').then(
    (it) => (none.value = it.noPassword),
    () => undefined,
  )

const { busy, refusal, submit } = useCommand(async () => {
  await session.changePassword(current.value, next.value)
  await router.replace(first ? ownPath(router.currentRoute.value.query.to) : '/me')
})
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ $t('password.title') }}</h1>
    <p v-if="first" class="quiet">{{ $t('password.first') }}</p>
    <form class="stack" @submit.prevent="submit">
      <Field
        v-if="!none"
        v-model="current"
        :label="$t(first ? 'password.code' : 'password.current')"
        type="password"
        autocomplete="current-password"
        testid="password-current"
      />
      <NewPassword v-model="next" />
      <RefusalNote :refusal="refusal" />
      <button class="button primary" :aria-busy="busy" data-testid="password-submit">
        {{ $t('password.submit') }}
      </button>
    </form>
  </div>
</template>
