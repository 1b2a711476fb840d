<script setup lang="ts">
import { computed, ref } from 'vue'
import type { ParticipationLive, RunningMeeting } from '@/shared/api/schema'
import Bar from '@/shared/components/Bar.vue'
import { spanOf } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import { useNow } from '@/shared/live/clock'
import { countUnlisted, meetingNow } from './live'

/** Who is meeting now, and the open rounds. The level above sees that a branch meets, so no card leads into a room. */
const props = defineProps<{ live?: ParticipationLive; countsBranches: boolean; most: number }>()
const { t, term, count, dayClock, locale } = useFormat()
const now = useNow()
const showsAll = ref(false)
const meetings = computed(() => props.live?.meetings ?? [])
const shown = computed(() => (showsAll.value ? meetings.value : meetings.value.slice(0, props.most)))
const unlisted = computed(() => (props.live ? countUnlisted(props.live) : 0))
const rounds = computed(() => meetings.value.filter((it) => it.round))

const hostOf = ({ hostName, topic, type }: RunningMeeting) =>
  topic ? `${hostName} · ${term('type', type)}` : hostName
const timeLeft = ({ closesAt }: RunningMeeting) =>
  spanOf(Math.max(60_000, closesAt - now.value), locale.value).join(' ')
</script>

<template>
  <section class="stack" data-testid="participation-live">
    <h2>{{ live ? meetingNow(live, countsBranches) : t('participation.now') }}</h2>
    <p v-if="!live" class="small quiet">{{ t('participation.noLive') }}</p>
    <ul v-if="shown.length" class="stack">
      <li v-for="it in shown" :key="it.id" class="card" data-testid="participation-meeting">
        <h3>{{ it.topic ?? term('type', it.type) }}</h3>
        <p class="tiny quiet">{{ hostOf(it) }}</p>
        <Bar :share="it.seats.expected && it.seats.inside / it.seats.expected" />
        <p class="tiny quiet">
          {{ count(it.seats.inside) }}/{{ count(it.seats.expected) }} {{ t('participation.seated') }} ·
          {{ t('participation.left', { left: timeLeft(it) }) }}
        </p>
      </li>
    </ul>
    <p v-if="showsAll && unlisted" class="small quiet">
      {{ t('participation.unlisted', { n: count(unlisted) }) }}
    </p>
    <button
      v-if="meetings.length > most"
      type="button"
      class="link small"
      :aria-expanded="showsAll"
      data-testid="participation-more-meetings"
      @click="showsAll = !showsAll"
    >
      {{ t(`participation.${showsAll ? 'fewer' : 'more'}`, { n: count(meetings.length + unlisted - most) }) }}
    </button>
  </section>
  <section v-if="rounds.length" class="stack" data-testid="participation-rounds">
    <h2>{{ t('participation.rounds') }}</h2>
    <ul class="card list">
      <li v-for="it in rounds" :key="it.id">
        <h3 v-if="it.round!.question">{{ it.round!.question }}</h3>
        <p class="tiny quiet">
          {{ it.hostName }} · {{ t('participation.roundEnds', { at: dayClock(it.round!.endsAt) }) }}
        </p>
      </li>
    </ul>
  </section>
</template>

<style scoped src="./side.css"></style>
<style scoped>
.bar {
  margin-block: 6px 4px;
}
</style>
