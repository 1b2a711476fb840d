<script setup lang="ts">
import type { CaseEntryView, CaseView } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { useCaseWords } from './useCaseWords'

/** What has happened in a case. Every text says who reads it. */
const props = defineProps<{ view: CaseView }>()
const { t, date, dayClock } = useFormat()
const { kindWord, partyName, readers } = useCaseWords()

/** Who settles their own part is named by the deed already. */
function author({ step, word, author, side }: CaseEntryView) {
  if (step === 'settle' && author === partyName(props.view, word.split(' ')[0]!)) return ''
  return author || (side ? t('cases.aParty') : '')
}

/** These steps begin with a day, which is stored as 2026-12-26. */
const DATED = ['promised', 'reminder', 'visit']
const text = (it: CaseEntryView) =>
  it.step === 'own' && DATED.includes(it.word)
    ? it.text.replace(/^\d{4}-\d\d-\d\d/, (day) => date(day))
    : it.text

function deed({ step, word, author }: CaseEntryView) {
  const { kind } = props.view.summary
  const [side = '', outcome = ''] = word.split(' ')
  if (step === 'own') return word === 'newCode' ? t('cases.replace.done') : kindWord(kind, 'steps', word)
  if (step === 'close')
    return t(author ? 'cases.closedBy' : 'cases.closedAs', { how: t(`cases.endings.${word.toLowerCase()}`) })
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
        <b v-if="author(it)">{{ author(it) }}</b>
        {{ deed(it) }} <span class="quiet">· {{ dayClock(it.at) }}</span>
      </p>
      <template v-if="it.text">
        <p class="text">{{ text(it) }}</p>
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
