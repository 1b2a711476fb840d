<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import type { BookingView, TimeRange } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommands } from '@/shared/forms/useCommand'
import { serverNow } from '@/shared/live/clock'
import ReasonSheet, { type Reasoned } from '../ReasonSheet.vue'
import { useVenueWords } from './useVenueWords'

/** Bookings of the reader and their units, and those that the reader decides about. */
const props = defineProps<{ bookings: BookingView[]; reload: () => Promise<unknown>; linked?: boolean }>()
const { t, day } = useFormat()
const { when } = useVenueWords()
const { act, fault } = useCommands(props.reload)
const step = ref<Reasoned>()
const isAhead = (it: BookingView, time: TimeRange) =>
  ['held', 'booked'].includes(it.state) && time.from > serverNow()

const approve = ({ id }: BookingView) =>
  act(() => post('/api/venue-bookings/{id}/decide', { approve: true }, { id }))
function decline({ id, purpose }: BookingView) {
  step.value = {
    title: `${t('venues.decline')} · ${purpose}`,
    send: (reason) => post('/api/venue-bookings/{id}/decide', { approve: false, reason }, { id }),
  }
}
function cancel({ id, purpose, isOurs }: BookingView, time?: TimeRange) {
  step.value = {
    title: `${t('venues.cancel')} · ${time ? when(time) : purpose}`,
    optional: isOurs,
    hint: t(isOurs ? 'venues.cancelOwn' : 'venues.cancelTheirs'),
    send: (reason) => post('/api/venue-bookings/{id}/cancel', { from: time?.from, reason }, { id }),
  }
}
</script>

<template>
  <section class="card stack">
    <h2>{{ t('venues.bookings') }}</h2>
    <RefusalNote :refusal="fault" />
    <ul class="list">
      <li v-for="it in bookings" :key="it.id" class="booking" data-testid="booking">
        <p class="spread">
          <b>{{ it.purpose }}</b>
          <span class="tag" :class="{ pine: it.state === 'booked' }" data-testid="booking-state">{{
            t(`venues.states.${it.state}`)
          }}</span>
        </p>
        <p v-if="linked">
          <RouterLink class="link" :to="`/activities/venues/${it.venue}`">{{ it.venueName }}</RouterLink>
        </p>
        <p v-if="it.times.length === 1">{{ when(it.times[0]!) }}</p>
        <details v-else class="fold">
          <summary>{{ t('venues.series', { n: it.times.length, first: when(it.times[0]!) }) }}</summary>
          <p v-for="time in it.times" :key="time.from" class="spread">
            {{ when(time) }}
            <button v-if="isAhead(it, time)" type="button" class="button slim bare" @click="cancel(it, time)">
              {{ t('act.cancel') }}
            </button>
          </p>
        </details>
        <p class="small quiet">
          {{
            [it.unitName, it.heldUntil && t('venues.heldUntil', { day: day(it.heldUntil - 1) }), it.reason]
              .filter(Boolean)
              .join(' · ')
          }}
        </p>
        <p v-if="it.decides" class="row">
          <button type="button" class="button slim" data-testid="booking-approve" @click="approve(it)">
            {{ t('venues.approve') }}
          </button>
          <button type="button" class="button slim soft" @click="decline(it)">
            {{ t('venues.decline') }}
          </button>
        </p>
        <p v-else-if="isAhead(it, it.times.at(-1)!)">
          <button type="button" class="button slim soft" data-testid="booking-cancel" @click="cancel(it)">
            {{ t('venues.cancel') }}
          </button>
        </p>
      </li>
    </ul>
    <ReasonSheet v-if="step" :step="step" :reload="reload" @close="step = undefined" />
  </section>
</template>

<style scoped>
.booking {
  display: grid;
  gap: 4px;
}
.booking > p:has(.button) {
  margin-top: 8px;
}
</style>
