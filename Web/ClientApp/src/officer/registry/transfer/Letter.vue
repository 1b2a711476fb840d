<script setup lang="ts">
import { onMounted, ref, shallowRef } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import type { Target } from '@/member/registry/transfer/api'
import TargetPicker from '@/member/registry/transfer/TargetPicker.vue'
import { post } from '@/shared/api/http'
import type { LetterRead } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'

/** Where the QR code of another installation's letter or receipt leads. Nothing changes before the officer has read it. */
const { t, term, date } = useFormat()
const router = useRouter()
const text = ref(useRoute().hash)
const read = shallowRef<LetterRead>()
const target = ref<Target>()
const { busy, refusal, submit, attach } = useForm(async () => {
  if (!read.value) return (read.value = await post('/api/letters/read', { text: text.value }))
  const taken = await post('/api/letters/take', { text: text.value, target: target.value?.id })
  return router.replace(`/transfer/${taken.transfer}`)
})
onMounted(() => text.value && submit())
</script>

<template>
  <div class="page stack">
    <h1>
      {{ t(read ? (read.letter ? 'transfer.signed.out' : 'transfer.signed.in') : 'transfer.signed.read') }}
    </h1>
    <form v-if="!read" :ref="attach" class="card stack" @submit.prevent="submit">
      <Field v-model="text" :label="t('transfer.signed.paste')" :rows="4" testid="letter-text" />
      <RefusalNote :refusal="refusal" />
      <p>
        <button class="button primary" :aria-busy="busy">{{ t('transfer.signed.check') }}</button>
      </p>
    </form>
    <section v-else class="card stack" data-testid="letter-read">
      <p><span class="tag pine">{{ t('transfer.signed.valid') }}</span> {{ read.partner }}</p>
      <template v-if="read.letter">
        <h2>{{ read.letter.name }} · {{ term('category', read.letter.category) }}</h2>
        <p>{{ read.letter.source }} → {{ read.letter.target }}</p>
        <p class="small quiet">
          {{ t('transfer.letterLine', { n: read.letter.number, t: date(read.letter.until) }) }}
        </p>
      </template>
      <template v-else-if="read.receipt">
        <h2>{{ read.name }}</h2>
        <p>
          {{
            t(read.receipt.accepted ? 'transfer.signed.accepted' : 'transfer.signed.declined', {
              day: date(read.receipt.day),
            })
          }}
          {{ read.receipt.why }}
        </p>
      </template>
      <p v-if="read.letter && read.transfer">
        <RouterLink class="link" :to="`/transfer/${read.transfer}`">{{
          t('transfer.signed.taken')
        }}</RouterLink>
      </p>
      <template v-else-if="read.letter && !target">
        <h3>{{ t('transfer.signed.choose') }}</h3>
        <TargetPicker @chosen="target = $event" />
      </template>
      <template v-else>
        <p v-if="target">
          {{ t('transfer.signed.into', { name: target.name }) }}
          <button type="button" class="link" @click="target = undefined">
            {{ t('transfer.signed.other') }}
          </button>
        </p>
        <RefusalNote :refusal="refusal" />
        <p>
          <button
            type="button"
            class="button primary"
            :aria-busy="busy"
            data-testid="letter-take"
            @click="submit"
          >
            {{ t(read.letter ? 'transfer.signed.take' : 'transfer.signed.end') }}
          </button>
        </p>
      </template>
    </section>
  </div>
</template>

<style scoped>
.page {
  max-width: 720px;
}
</style>
