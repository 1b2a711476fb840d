<script setup lang="ts">
import type { CaseEntryView, CaseView } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { useCaseWords } from './useCaseWords'

/** What has happened in a case. Every text says who reads it. */
const props = defineProps<{ view: CaseView }>()
const { t, dayClock } = useFormat()
const { kindWord, partyName, readers } = useCaseWords()

function deed({ step, word }: CaseEntryView) {
  const { kind } = props.view.summary
  const [side = '', outcome = ''] = word.split(' ')
  if (step === 'own') return kindWord(kind, 'steps', word)
  if (step === 'close') return t('cases.closedAs', { how: t(`cases.endings.${word.toLowerCase()}`) })
  return t(`cases.did.${step}`, {
    word,
    name: partyName(props.view, side),
    outcome: kindWord(kind, 'parts', outcome),
  })
}
</script>

<template>
  <ol class="list" data-testid="case-thread">
    <li v-for="(it, at) in view.entries" :key="at" :data-step="it.step">
      <p class="small">
        <b v-if="it.author || it.side">{{ it.author || t('cases.aParty') }}</b>
        {{ deed(it) }} <span class="quiet">· {{ dayClock(it.at) }}</span>
      </p>
      <template v-if="it.text">
        <p class="text">{{ it.text }}</p>
        <p class="tiny quiet">{{ readers(view, it.readers) }}</p>
      </template>
    </li>
  </ol>
</template>

<style scoped>
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
