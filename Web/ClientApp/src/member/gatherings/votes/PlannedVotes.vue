<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { get, post } from '@/shared/api/http'
import type { AnnouncedVote, Choice, VoteOffer } from '@/shared/api/schema'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import FormSheet from '@/shared/components/FormSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommands } from '@/shared/forms/useCommand'
import ChoiceRow from './ChoiceRow.vue'
import { useVotes } from './useVotes'

/** Before a members' meeting: the chair announces admissions and conversions, and voters who can't come send a 书面意见. */
const props = defineProps<{ gathering: string }>()
const { t, say } = useFormat()
const { id, view, load } = useVotes(props.gathering)
const { act, fault } = useCommands(load)
const offers = shallowRef<VoteOffer[]>([])
const writing = shallowRef<AnnouncedVote>()
const removing = shallowRef<AnnouncedVote>()
const choice = ref<Choice>()
const ready = computed(() =>
  offers.value.filter(
    (it) =>
      ['admission', 'conversion'].includes(it.topic) &&
      !view.value?.announced.some((one) => one.subject === it.subject),
  ),
)
const announce = (subject: string, on: boolean) =>
  post('/api/gatherings/{id}/announced-votes', { subject, on }, { id })

watch(
  () => view.value?.chair,
  (chair) =>
    chair && act(async () => (offers.value = (await get('/api/gatherings/{id}/vote-desk', { id })).offers)),
)
watch(writing, () => (choice.value = undefined))

async function send() {
  await post(
    '/api/gatherings/{id}/opinions',
    { subject: writing.value!.subject, choice: choice.value! },
    { id },
  )
  await load()
  writing.value = undefined
}
</script>

<template>
  <section
    v-if="view && (view.announced.length || ready.length)"
    class="card stack"
    data-testid="planned-votes"
  >
    <h2>{{ t('votes.planned.title') }}</h2>
    <p class="small quiet">{{ view.whyNot ? say(view.whyNot) : t('votes.planned.how') }}</p>
    <ul class="list">
      <li v-for="it in view.announced" :key="it.subject" class="stack">
        <b>{{ it.title }}</b>
        <p class="row">
          <button
            v-if="!view.whyNot"
            type="button"
            class="button slim"
            data-testid="opinion-write"
            @click="writing = it"
          >
            {{ t(it.sent ? 'votes.planned.replace' : 'votes.planned.write') }}
          </button>
          <span v-if="it.sent" class="tag pine" data-testid="opinion-sent">{{
            t('votes.planned.sent')
          }}</span>
          <button v-if="view.chair" type="button" class="button bare slim" @click="removing = it">
            {{ t('votes.planned.remove') }}
          </button>
        </p>
      </li>
      <li v-for="it in ready" :key="it.subject" class="spread">
        <span class="quiet">{{ it.title }}</span>
        <button
          type="button"
          class="button slim"
          data-testid="vote-announce"
          @click="act(() => announce(it.subject, true))"
        >
          {{ t('votes.planned.add') }}
        </button>
      </li>
    </ul>
    <RefusalNote :refusal="fault" />
    <FormSheet
      v-if="writing"
      :title="writing.title"
      :confirm="t('votes.planned.send')"
      testid="opinion-send"
      :run="send"
      @close="writing = undefined"
    >
      <ChoiceRow v-model="choice" :label="writing.title" />
      <p class="small quiet">{{ t('votes.planned.lapses') }}</p>
      <p class="small fault">{{ t('votes.planned.secrecy') }}</p>
    </FormSheet>
    <ConfirmSheet
      v-if="removing"
      :title="removing.title"
      :text="t('votes.planned.discards')"
      :confirm="t('votes.planned.remove')"
      :run="() => announce(removing!.subject, false).then(load)"
      @close="removing = undefined"
    />
  </section>
</template>
