<script setup lang="ts">
import { computed, ref } from 'vue'
import { readDeskNodes } from '@/member/organisation/rights/api'
import PostFacts from '@/member/supervision/selections/PostFacts.vue'
import { get, post } from '@/shared/api/http'
import { refusalOf } from '@/shared/api/refusal'
import type { ScorePart } from '@/shared/api/schema'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useNotice } from '@/shared/live/useNotice'
import { useReader } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'
import CandidateRow from './CandidateRow.vue'
import PickButton from './PickButton.vue'
import RecommendButton from './RecommendButton.vue'
import ResultCard from './ResultCard.vue'

/** A selection for the committee and the examiners. Other officers see the post, and can recommend somebody. */
const { id } = defineProps<{ id: string }>()
const PAGE = 50
const session = useSession()
const { data, refusal, load } = useReader(async () => {
  const desk = await get('/api/selections/{id}', { id }).catch((error) => {
    if (refusalOf(error).rule !== 'request.not-found') throw error
  })
  return { desk, post: desk?.post ?? (await get('/api/vacancies/{id}', { id })) }
})
useNotice(['contact'], load, () => id)
const nodes = useReader(async () => (session.governs ? readDeskNodes() : []))
const node = computed(() => nodes.data.value?.[0]?.id)
const desk = computed(() => data.value?.desk)
const shown = ref(PAGE)
/** The third is asked for only once two scores are too far apart. */
const examiners = computed(() =>
  desk.value?.examiners.filter(
    (it) =>
      it.part !== 'third' || it.name || desk.value?.candidates.some((one) => one.stage === 'thirdExaminer'),
  ),
)

const name = (part: ScorePart) => (member?: string) =>
  post('/api/selections/{id}/examiner', { part, member: member! }, { id })
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ data?.post.title ?? $t('selections.title') }}</h1>
    <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!data" :rows="6" />
    <template v-if="data">
      <section class="card stack">
        <PostFacts :post="data.post" />
        <div class="row">
          <RecommendButton v-if="node && data.post.takesApplications" :id="id" :node="node" @done="load" />
          <RouterLink class="link" :to="`/selections?post=${id}`">{{
            $t('contacts.selections.publicPage')
          }}</RouterLink>
        </div>
      </section>
      <section v-if="desk?.runs" class="card stack">
        <h2>{{ $t('contacts.selections.examiners') }}</h2>
        <p class="small quiet">{{ $t('contacts.selections.blind') }}</p>
        <div v-for="it in examiners" :key="it.part" class="spread">
          <span>{{ $t(`selections.parts.${it.part}`) }} <b>{{ it.name ?? '—' }}</b></span>
          <PickButton
            v-if="node && data.post.state === 'open'"
            :label="$t(it.name ? 'contacts.selections.replace' : 'contacts.selections.name')"
            :testid="`examiner-${it.part}`"
            :node="node"
            :run="name(it.part)"
            @done="load"
          />
        </div>
      </section>
      <section v-if="desk" class="card stack">
        <h2>{{ $t('contacts.selections.candidates') }}</h2>
        <p class="small quiet">
          {{
            $t(
              `contacts.selections.${desk.candidates.length ? 'inOrder' : desk.runs ? 'nobody' : 'nobodyToScore'}`,
            )
          }}
        </p>
        <ul class="list">
          <CandidateRow
            v-for="it in desk.candidates.slice(0, shown)"
            :key="it.id"
            :line="it"
            :desk="desk"
            @done="load"
          />
        </ul>
        <button v-if="desk.candidates.length > shown" type="button" class="button" @click="shown += PAGE">
          {{ $t('act.more') }}
        </button>
      </section>
      <ResultCard v-if="desk?.runs" :desk="desk" @done="load" />
    </template>
  </div>
</template>
