<script setup lang="ts">
import { ref, shallowRef, watch } from 'vue'
import { useRoute } from 'vue-router'
import { post } from '@/shared/api/http'
import type { InvitedView } from '@/shared/api/schema'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import FirstPassword from './FirstPassword.vue'
import OwnNumber from './OwnNumber.vue'
import { useEntry } from './useEntry'
import Welcome from './Welcome.vue'

/** A personal slip, scanned or typed in: all that is asked for is a password. */
const route = useRoute()
const { enter, device } = useEntry()
const code = ref('')
const password = ref('')
const invited = shallowRef<InvitedView>()
const number = ref<string>()

const { busy, refusal, submit } = useCommand(async () => {
  if (!invited.value) return (invited.value = await post('/api/join/slip', { code: code.value }))
  const me = await post('/api/join/slip/accept', { code: code.value, password: password.value, device })
  if (invited.value.hasPhone) await enter()
  else number.value = me.number
})
watch(
  () => route.hash.slice(1),
  (scanned) => {
    if (!scanned) return
    code.value = scanned
    invited.value = number.value = undefined
    void submit()
  },
  { immediate: true },
)
</script>

<template>
  <Welcome
    :title="invited ? $t('join.kept', { name: invited.name }) : $t('join.title')"
    :line="invited?.branch"
  >
    <template v-if="number">
      <OwnNumber :number="number" />
      <button type="button" class="button primary wide" data-testid="join-enter" @click="enter()">
        {{ $t('join.noted') }}
      </button>
    </template>
    <Loading v-else-if="busy && !invited && route.hash" :rows="3" />
    <form v-else class="stack" @submit.prevent="submit">
      <FirstPassword v-if="invited" v-model="password" />
      <Field v-else v-model="code" :label="$t('join.code')" autocapitalize="characters" testid="join-code" />
      <RefusalNote :refusal="refusal" />
      <button class="button primary wide" :aria-busy="busy" data-testid="join-submit">
        {{ $t(invited ? 'join.submit' : 'join.next') }}
      </button>
      <p v-if="invited?.hasPhone" class="small quiet">{{ $t('join.byPhone') }}</p>
    </form>
  </Welcome>
</template>
