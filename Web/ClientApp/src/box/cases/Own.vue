<script setup lang="ts">
import { onMounted, ref, shallowRef } from 'vue'
import { idInMemory } from '@/shared/api/commands/secret'
import type { OwnDisclosure } from '@/shared/api/schema'
import { dateOf } from '@/shared/format/time'
import Field from '@/shared/forms/Field.vue'
import { useOpenForm } from '@/shared/forms/unsent'
import { useCommand } from '@/shared/forms/useCommand'
import { call } from './call'
import Note from './Note.vue'
import Pictures from './Pictures.vue'
import { locale, words } from './words'

/** A report as its code shows it. Right after sending there is no `report` yet, and `files` are still to follow. */
const props = defineProps<{ receipt: string; report?: OwnDisclosure; files?: File[]; unsaved?: string }>()
const emit = defineEmits<{ leave: [] }>()
const shown = shallowRef(props.report)
const left = shallowRef(props.files ?? [])
const text = ref('')
const date = (day: string) => dateOf(Date.parse(day), locale.value)

const once = idInMemory()
const { busy, refusal, submit } = useCommand(async () => {
  const { receipt } = props
  try {
    const sent = text.value
    if (sent.trim()) await once((requestId) => call('/api/box/add', { receipt, requestId, text: sent }))
    if (text.value === sent) text.value = ''
    for (const file of left.value) {
      await call('/api/box/picture', file, { 'X-Receipt': receipt })
      left.value = left.value.filter((it) => it !== file)
    }
  } finally {
    shown.value = await call<OwnDisclosure>('/api/box/open', { receipt })
  }
})
onMounted(async () => {
  if (!props.report) await submit()
  // A correction that came after the report was stored can be sent as an addition.
  text.value ||= props.unsaved ?? ''
})
const hasText = () => !!text.value.trim()
useOpenForm({ hasText, wouldLoseText: hasText })
</script>

<template>
  <p v-if="files" class="card" role="status" data-testid="box-sent">{{ words.sent }}</p>
  <section v-if="shown" class="card main stack">
    <h2 data-testid="box-state">{{ words.state[shown.state] }}</h2>
    <p v-if="shown.noReader" class="fault">{{ words.noReader }}</p>
    <p v-else-if="shown.due">
      {{ words[shown.state === 'filed' ? 'decideBy' : 'answerBy'](date(shown.due)) }}
    </p>
    <p class="small quiet" data-testid="box-facts">
      {{
        [words.dated(date(shown.day)), shown.pictures && words.stored(shown.pictures)]
          .filter(Boolean)
          .join(' · ')
      }}
    </p>
    <ol class="list">
      <li v-for="(it, at) in shown.texts" :key="at" data-testid="box-said">
        <p class="row small">
          <b>{{ it.act ? words.acts[it.act] : words.you }} {{ it.body }}</b>
          <span class="quiet">{{ date(it.day) }}</span>
          <span v-if="it.waiting" class="tag">{{ words.waiting }}</span>
        </p>
        <p class="said">{{ it.text }}</p>
      </li>
    </ol>
  </section>
  <form class="card stack" autocomplete="off" spellcheck="false" @submit.prevent="submit">
    <Field
      v-model="text"
      :label="words.add"
      limit="AddToBox.text"
      :optional="!shown || left.length > 0"
      testid="box-add"
    />
    <Pictures v-model="left" :stored="shown?.pictures ?? 0" />
    <Note :refusal="refusal" />
    <button class="button primary" :aria-busy="busy" data-testid="box-add-send">{{ words.addSend }}</button>
  </form>
  <button type="button" class="button" data-testid="box-leave" @click="emit('leave')">
    {{ words.leave }}
  </button>
</template>

<style scoped>
.said {
  white-space: pre-wrap;
}
</style>
