<script setup lang="ts">
import { onMounted, ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { post } from '@/shared/api/http'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'
import { useSession } from '@/shared/stores/session'

/** Where the hall's QR code leads: a member is marked 现场 and goes on into the room. */
const props = defineProps<{ id: string }>()
const { t } = useFormat()
const route = useRoute()
const router = useRouter()
const signedIn = useSession().state === 'in'
const code = ref(String(route.query.code ?? ''))
const { busy, refusal, submit, attach } = useForm(async () => {
  await post('/api/gatherings/{id}/check-in', { code: code.value }, { id: props.id })
  await router.replace(`/room/${props.id}`)
})

onMounted(() => signedIn && code.value && submit())
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ t('hall.checkIn.title') }}</h1>
    <form v-if="signedIn" :ref="attach" class="card stack" @submit.prevent="submit">
      <Field v-model="code" :label="t('hall.checkIn.code')" inputmode="numeric" testid="check-in-code" />
      <RefusalNote :refusal="refusal" />
      <button class="button primary" :aria-busy="busy" data-testid="check-in-send">
        {{ t('hall.checkIn.send') }}
      </button>
    </form>
    <RouterLink v-else class="button primary" :to="{ name: 'sign-in', query: { to: route.fullPath } }">{{
      t('hall.checkIn.signIn')
    }}</RouterLink>
    <RouterLink
      v-if="!signedIn || refusal?.rule === 'request.not-found'"
      class="button"
      :to="{ path: `/guest/${id}`, query: { code } }"
      data-testid="check-in-guest"
      >{{ t('hall.checkIn.guest') }}</RouterLink
    >
  </div>
</template>
