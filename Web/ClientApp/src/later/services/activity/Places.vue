<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { post } from '@/shared/api/http'
import type { ActivityPage, OptionView } from '@/shared/api/schema'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommands } from '@/shared/forms/useCommand'
import { useNow } from '@/shared/live/clock'

/** The tasks or times of an activity with their places, and the way into its live part. */
const EARLY_MS = 30 * 60_000
const props = defineProps<{ activity: ActivityPage; reload: () => Promise<unknown> }>()
const { t, clock, day, dayClock } = useFormat()
const [router, now] = [useRouter(), useNow()]
const { act, busy, fault } = useCommands(props.reload)
const at = () => ({ id: props.activity.brief.id })
const isOpen = computed(() => props.activity.brief.state === 'open')
const isOn = computed(() =>
  props.activity.options.some((it) => it.startsAt - EARLY_MS <= now.value && now.value < it.endsAt),
)
const opensRoom = computed(() => !!props.activity.may.host && isOn.value)
/** The option that the member is about to take instead of their own; `leave` for none. */
const giving = ref<number | 'leave'>()

const when = ({ startsAt, endsAt }: OptionView) =>
  `${dayClock(startsAt)}–${day(startsAt) === day(endsAt) ? clock(endsAt) : dayClock(endsAt)}`
const join = (option: number) => act(() => post('/api/activities/{id}/join', { option }, at()))
const giveUp = () =>
  typeof giving.value === 'number'
    ? join(giving.value)
    : act(() => post('/api/activities/{id}/leave', {}, at()))
const openRoom = () =>
  act(async () => router.push(`/room/${(await post('/api/activities/{id}/room', {}, at())).id}`))
</script>

<template>
  <section class="card stack" :class="{ main: isOpen }">
    <RouterLink
      v-if="activity.room"
      class="button primary"
      :to="`/room/${activity.room}`"
      data-testid="activity-enter"
      >{{ t('activity.enter') }}</RouterLink
    >
    <button
      v-else-if="opensRoom"
      type="button"
      class="button primary"
      :aria-busy="busy"
      data-testid="activity-room"
      @click="openRoom"
    >
      {{ t('activity.openRoom') }}
    </button>
    <ul class="list">
      <li v-for="it in activity.options" :key="it.nth" class="stack">
        <div>
          <h2>{{ it.title || when(it) }}</h2>
          <p class="small quiet" data-testid="activity-places">
            <template v-if="it.title">{{ when(it) }} · </template>
            {{ t('activity.taken', { n: it.taken, of: it.places }) }}
            <template v-if="it.waiting"> · {{ t('activity.waiting', { n: it.waiting }) }}</template>
          </p>
        </div>
        <p v-if="activity.own?.option === it.nth" class="spread">
          <b aria-live="polite" data-testid="activity-own">{{
            activity.own.position
              ? t('activity.position', { n: activity.own.position })
              : t('activity.placed')
          }}</b>
          <button
            v-if="now < it.endsAt"
            type="button"
            class="button slim"
            data-testid="activity-leave"
            @click="giving = 'leave'"
          >
            {{ t('activity.leave') }}
          </button>
        </p>
        <p v-else-if="isOpen && activity.may.joins && now < it.endsAt" class="row">
          <button
            type="button"
            class="button"
            :class="activity.options.length > 1 || activity.room || opensRoom ? 'slim' : 'primary wide'"
            data-testid="activity-join"
            @click="activity.own ? (giving = it.nth) : join(it.nth)"
          >
            {{ t(it.taken < it.places ? 'activity.join' : 'activity.queue') }}
          </button>
        </p>
      </li>
    </ul>
    <RefusalNote :refusal="fault" />
    <p v-if="isOpen && now < activity.brief.endsAt" class="small quiet">
      {{ t(activity.own?.position ? 'activity.positionHint' : 'activity.nameShown') }}
    </p>
    <ConfirmSheet
      v-if="giving !== undefined"
      :title="t(giving === 'leave' ? 'activity.leave' : 'activity.switch')"
      :text="t('activity.leaveHint')"
      :confirm="t('act.confirm')"
      :run="giveUp"
      @close="giving = undefined"
    />
  </section>
</template>
