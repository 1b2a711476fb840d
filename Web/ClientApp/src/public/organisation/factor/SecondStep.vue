<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { ownPath } from '@/public/organisation/sign-in/ownPath'
import { post } from '@/shared/api/http'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { useGet } from '@/shared/reading/useGet'
import { useSession } from '@/shared/stores/session'
import { askBrowser } from './passkey'

const props = defineProps<{ staysAt?: string }>()
const emit = defineEmits<{ back: [] }>()
const to = props.staysAt ?? ownPath(useRoute().query.to)
const router = useRouter()
const session = useSession()
const { data: ways, refusal: gone } = useGet('/api/sign-in/second-step')
const code = ref('')
const lost = ref(false)
const recovery = computed(() => lost.value || (!ways.value?.hasApp && !ways.value?.passkey))

async function finish(step: { code?: string; passkey?: string }) {
  await post('/api/sign-in/second-step', step)
  await session.load()
  await router.replace(to)
}
const byCode = useCommand(() => finish({ code: code.value }))
const byPasskey = useCommand(async () =>
  finish({ passkey: await askBrowser('startAuthentication', ways.value!.passkey!) }),
)
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ $t('factor.title') }}</h1>
    <RefusalNote v-if="gone" :refusal="gone" />
    <Loading v-else-if="!ways" :rows="2" />
    <template v-else>
      <template v-if="ways.passkey && !lost">
        <button
          type="button"
          class="button primary"
          :aria-busy="byPasskey.busy.value"
          data-testid="second-passkey"
          @click="byPasskey.submit"
        >
          {{ $t('factor.passkey') }}
        </button>
        <RefusalNote :refusal="byPasskey.refusal.value" />
      </template>
      <p v-if="!ways.hasApp && !ways.passkey">{{ $t('factor.moved') }}</p>
      <form v-if="ways.hasApp || recovery" class="stack" @submit.prevent="byCode.submit">
        <Field
          v-model="code"
          :label="$t(recovery ? 'factor.recovery' : 'factor.code')"
          :inputmode="recovery ? 'text' : 'numeric'"
          autocomplete="one-time-code"
          autofocus
          testid="second-code"
        />
        <RefusalNote :refusal="byCode.refusal.value" />
        <button
          class="button"
          :class="{ primary: !ways.passkey || lost }"
          :aria-busy="byCode.busy.value"
          data-testid="second-submit"
        >
          {{ $t('signIn.submit') }}
        </button>
      </form>
      <p v-if="recovery" class="quiet">{{ $t('factor.officer') }}</p>
      <p v-else>
        <button type="button" class="link" data-testid="second-lost" @click="lost = true">
          {{ $t('factor.lost') }}
        </button>
      </p>
    </template>
    <button v-if="staysAt" type="button" class="link" @click="emit('back')">{{ $t('factor.back') }}</button>
    <RouterLink v-else class="link" :to="{ path: '/sign-in', query: { to } }">{{
      $t('factor.back')
    }}</RouterLink>
  </div>
</template>
