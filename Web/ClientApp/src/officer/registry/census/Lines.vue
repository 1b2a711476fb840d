<script setup lang="ts">
import { ref, watch } from 'vue'
import {
  answerCensus,
  applyCensus,
  readCensusLines,
  type Census,
  type CensusLine,
  type CensusList,
} from '@/member/registry/census/api'
import type { Relation } from '@/shared/api/wire'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { RELATIONS } from '@/member/registry/census/sums'
import { useCommand } from '@/shared/forms/useCommand'
import { usePaged } from '@/shared/reading/usePaged'
import { nameOf } from '@/shared/pages/people'

/** Names, for officers: who has not answered, and whose answer differs from the register. */
const props = defineProps<{ census: Census; decides: boolean }>()
const emit = defineEmits<{ changed: [] }>()
const LISTS: readonly CensusList[] = ['unanswered', 'conflicts', 'all']
const { t, term, count } = useFormat()
const list = ref<CensusList>(props.decides ? 'conflicts' : 'unanswered')
const chosen = ref<string[]>([])
const told = ref('')

const {
  items: lines,
  first,
  next,
  refusal,
  load,
  more,
} = usePaged(
  async (_, from) => {
    const page = await readCensusLines(props.census.census.id, list.value, undefined, from)
    return { items: page.lines, next: page.next }
  },
  { key: () => [props.census.census.id, list.value] },
)
watch(first, (page) => (chosen.value = page?.items.filter(open).map((it) => it.member) ?? []))
const open = (it: CensusLine) => it.answer !== undefined && it.answer !== it.register && !it.applied

const {
  busy,
  refusal: wrong,
  submit: act,
} = useCommand(async (run: () => Promise<void>) => {
  await run()
  await load()
  emit('changed')
})
const fill = (it: CensusLine, event: Event) => {
  const answer = (event.target as HTMLSelectElement).value as Relation | ''
  if (answer)
    void act(async () => void (await answerCensus(props.census.census.id, answer, 'verified', it.member)))
}
function apply() {
  if (!chosen.value.length) return void (told.value = t('fault.choose'))
  return act(async () => {
    const done = await applyCensus(props.census.census.id, chosen.value.slice(0, 200))
    told.value = t('census.applied', { n: count(done.applied), skipped: count(done.skipped) })
  })
}
</script>

<template>
  <section class="card stack">
    <h2>{{ t('census.lines') }}</h2>
    <div class="choices" role="group" :aria-label="t('census.lines')">
      <label v-for="it in LISTS" :key="it" class="choice">
        <input
          v-model="list"
          type="radio"
          name="census-list"
          :value="it"
          :data-testid="`census-list-${it}`"
        />
        <span>{{ t(`census.lists.${it}`) }}</span>
      </label>
    </div>
    <p class="small quiet">{{ t('census.lookNoted') }}</p>
    <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load()" />
    <Loading v-else-if="!lines" :rows="4" />
    <StateBlock v-else-if="!lines.length" :text="t('census.nobody')" />
    <ul v-if="lines?.length" class="list" data-testid="census-lines">
      <li v-for="it in lines" :key="it.member" class="line">
        <label v-if="decides && open(it)" class="row">
          <input v-model="chosen" type="checkbox" :value="it.member" />
          <span>{{ nameOf(it) || t('common.withheld') }}</span>
        </label>
        <span v-else>{{ nameOf(it) || t('common.withheld') }}</span>
        <span class="small quiet">{{ it.nodeName }} · {{ term('category', it.category) }}</span>
        <span v-if="it.answer" class="small">
          {{
            t('census.says', { register: term('relation', it.register), answer: term('relation', it.answer) })
          }}
          <span v-if="it.byOfficer" class="tag">{{ t('census.byOfficer') }}</span>
          <span v-if="it.applied" class="tag pine">{{ t('census.isApplied') }}</span>
        </span>
        <select
          v-else-if="census.takes"
          class="input"
          :aria-label="t('census.fillFor', { name: nameOf(it) || t('common.withheld') })"
          :disabled="busy"
          @change="fill(it, $event)"
        >
          <option value="">{{ t('census.fill') }}</option>
          <option v-for="relation in RELATIONS" :key="relation" :value="relation">
            {{ term('relation', relation) }}
          </option>
        </select>
        <span v-else class="small quiet">{{ term('relation', it.register) }}</span>
      </li>
    </ul>
    <button v-if="next" type="button" class="button slim" @click="more">{{ t('act.more') }}</button>
    <RefusalNote v-if="wrong" :refusal="wrong" />
    <p aria-live="polite" data-testid="census-told">{{ told }}</p>
    <button
      v-if="decides && list === 'conflicts' && lines?.some(open)"
      type="button"
      class="button primary"
      data-testid="census-apply"
      :aria-busy="busy"
      @click="apply"
    >
      {{ t('census.apply', { n: count(Math.min(200, chosen.length)) }) }}
    </button>
  </section>
</template>

<style scoped>
.line {
  display: grid;
  gap: 4px;
}
input[type='checkbox'] {
  width: 22px;
  height: 22px;
}
</style>
