<script setup lang="ts">
import { computed, ref } from 'vue'
import { idOfPress } from '@/shared/api/commands/press'
import { refusalOf } from '@/shared/api/refusal'
import type { Candidate, Choice, VoteRecord } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { nameOf } from '@/shared/pages/people'
import ChoiceRow from './ChoiceRow.vue'
import WriteInField from './WriteInField.vue'
import { CHOICES } from './useVotes'

/** One tap chooses, a second sends. A ballot is never queued, so the voter always knows whether it arrived. */
const props = defineProps<{
  vote: VoteRecord
  electable?: Candidate[] | null
  /** It is the one thing to do on this screen. */
  main?: boolean
  send: (ballot: string, choices: number[], writeIns: string[]) => Promise<unknown>
}>()
const emit = defineEmits<{ done: [how: 'counted' | 'earlier'] }>()
const election = props.vote.candidates.length > 0
const subjects = election ? props.vote.candidates : [{ name: props.vote.title }]
const lines = ref(
  subjects.map((subject) => ({ subject, choice: undefined as Choice | undefined, writeIn: '' })),
)
const writeIns = computed(() =>
  lines.value.filter((it) => it.choice === 'no' && it.writeIn).map((it) => it.writeIn),
)
const chosen = computed(() => lines.value.filter((it) => it.choice === 'aye').length + writeIns.value.length)

const { busy, refusal, submit } = useCommand(async () => {
  try {
    await props.send(
      idOfPress(props.vote.id, lines.value).id,
      lines.value.map((it) => CHOICES.indexOf(it.choice ?? 'abstain')),
      writeIns.value,
    )
    emit('done', 'counted')
  } catch (error) {
    if (refusalOf(error).rule !== 'vote.cast') throw error
    emit('done', 'earlier')
  }
})
const undelivered = computed(() => /^(client|hub)\./.test(refusal.value?.rule ?? ''))
</script>

<template>
  <form class="stack" data-testid="vote-ballot" @submit.prevent="submit">
    <fieldset v-for="(line, at) in lines" :key="at" class="stack" :disabled="busy">
      <ChoiceRow v-model="line.choice" :label="nameOf(line.subject)" :candidate="election" />
      <WriteInField v-if="electable && line.choice === 'no'" v-model="line.writeIn" :people="electable" />
    </fieldset>
    <p v-if="election" class="small" :class="{ fault: chosen > vote.seats }" role="status">
      {{ $t('votes.chosen', { n: chosen, seats: vote.seats }) }}
    </p>
    <p class="tiny quiet">{{ $t(vote.method === 'phone' ? 'votes.unanimous' : 'votes.named') }}</p>
    <p v-if="undelivered" class="fault" role="alert" data-testid="vote-undelivered">
      {{ $t('votes.undelivered') }}
    </p>
    <RefusalNote v-else :refusal="refusal" />
    <button class="button wide" :class="{ primary: main }" :aria-busy="busy" data-testid="vote-send">
      {{ $t('votes.send') }}
    </button>
  </form>
</template>
