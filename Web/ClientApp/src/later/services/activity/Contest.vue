<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { ActivityPage, BidView, ContestView, HostUnit } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommands } from '@/shared/forms/useCommand'
import { useNow } from '@/shared/live/clock'
import ReasonSheet, { type Reasoned } from '../ReasonSheet.vue'
import BidCard from './BidCard.vue'
import JurySheet from './JurySheet.vue'
import MarkSheet from './MarkSheet.vue'

/** 竞办: the criteria, the bids with their marks, and the jury. */
const props = defineProps<{
  activity: ActivityPage
  contest: ContestView
  runs: boolean
  reload: () => Promise<unknown>
}>()
const { t, dayClock } = useFormat()
const now = useNow()
const { act, fault } = useCommands(props.reload)
const at = () => ({ id: props.activity.brief.id })
const [step, naming, marking] = [ref<Reasoned>(), ref(false), ref<BidView>()]
const state = computed(() => (props.runs ? props.activity.brief.state : undefined))
const inTime = computed(() => now.value < (props.activity.dueAt ?? 0))
const bidOf = (unit: HostUnit) => props.contest.bids.find((it) => it.unit === unit.id)
const jurors = computed(() =>
  props.contest.jurors.map(({ name, marked, leftOut }) =>
    leftOut
      ? t('activity.bid.leftOut', { name })
      : t('activity.bid.marked', { name, n: marked, of: props.contest.bids.length }),
  ),
)

const withdraw = (unit: string) => act(() => post('/api/activities/{id}/bid', { unit }, at()))
const count = () => act(() => post('/api/activities/{id}/count', {}, at()))
function bid(unit: HostUnit) {
  step.value = {
    title: t('activity.bid.as', { name: unit.name }),
    label: t('activity.bid.text'),
    hint: t('activity.bid.sealed'),
    text: bidOf(unit)?.text,
    send: (text) => post('/api/activities/{id}/bid', { unit: unit.id, text }, at()),
  }
}
function award({ unit, name, standing }: BidView) {
  step.value = {
    title: t('activity.bid.awardTo', { name }),
    hint: t(standing === 1 ? 'activity.bid.isFirst' : 'activity.bid.notFirst'),
    optional: standing === 1,
    send: (reason) => post('/api/activities/{id}/award', { unit, reason }, at()),
  }
}
</script>

<template>
  <section class="card stack" data-testid="contest">
    <h2>{{ t('activity.ways.bid') }}</h2>
    <p class="small quiet">
      {{
        contest.criteria.map((it) => t('activity.bid.weighted', { name: it.name, n: it.weight })).join(' · ')
      }}
    </p>
    <p v-if="state === 'seeking'">
      {{ t('activity.bid.until', { time: dayClock(activity.dueAt ?? 0) }) }} {{ t('activity.bid.sealed') }}
    </p>
    <p v-else-if="state === 'judging'">
      {{
        activity.dueAt
          ? t('activity.bid.markUntil', { time: dayClock(activity.dueAt) })
          : t('activity.bid.noJury')
      }}
    </p>
    <p v-if="activity.brief.state === 'open' && activity.reason" data-testid="award-reason">
      {{ t('activity.bid.chosenBecause', { why: activity.reason }) }}
    </p>
    <ul class="list">
      <BidCard v-for="it in contest.bids" :key="it.unit" :bid="it" :criteria="contest.criteria">
        <p v-if="state === 'seeking' && inTime">
          <button type="button" class="button slim soft" @click="withdraw(it.unit)">
            {{ t('activity.bid.withdraw') }}
          </button>
        </p>
        <p v-else-if="state === 'judging' && inTime && contest.isJuror && !it.own">
          <button type="button" class="button slim" data-testid="bid-mark" @click="marking = it">
            {{ t('activity.bid.mark') }}
          </button>
        </p>
        <p v-else-if="state === 'judged' && activity.may.organises">
          <button
            type="button"
            class="button slim"
            :class="{ primary: it.standing === 1 }"
            data-testid="bid-award"
            @click="award(it)"
          >
            {{ t('activity.bid.award') }}
          </button>
        </p>
      </BidCard>
    </ul>
    <button
      v-for="(it, nth) in state === 'seeking' && inTime ? activity.may.units : []"
      :key="it.id"
      type="button"
      class="button"
      :class="{ primary: !nth && !bidOf(it) }"
      data-testid="bid-place"
      @click="bid(it)"
    >
      {{ bidOf(it) ? t('activity.bid.change') : t('activity.bid.as', { name: it.name }) }}
    </button>
    <p v-if="jurors.length" class="small quiet">
      {{ t('activity.bid.jurors', { names: jurors.join(t('activity.and')) }) }}
    </p>
    <p v-if="state === 'judging' && activity.may.organises" class="row">
      <button
        type="button"
        class="button slim"
        :class="{ primary: !jurors.length }"
        data-testid="bid-jury"
        @click="naming = true"
      >
        {{ t(jurors.length ? 'activity.bid.addJurors' : 'activity.bid.nameJury') }}
      </button>
      <button v-if="jurors.length" type="button" class="button slim" data-testid="bid-count" @click="count">
        {{ t('activity.bid.count') }}
      </button>
    </p>
    <RefusalNote :refusal="fault" />
    <ReasonSheet v-if="step" :step="step" :reload="reload" @close="step = undefined" />
    <JurySheet v-if="naming" :activity="activity" :reload="reload" @close="naming = false" />
    <MarkSheet
      v-if="marking"
      :id="activity.brief.id"
      :bid="marking"
      :criteria="contest.criteria"
      :reload="reload"
      @close="marking = undefined"
    />
  </section>
</template>
