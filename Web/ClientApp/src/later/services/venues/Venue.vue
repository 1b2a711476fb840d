<script setup lang="ts">
import { computed, ref } from 'vue'
import { useCommands } from '@/shared/forms/useCommand'
import Pending from '@/shared/pages/Pending.vue'
import { post } from '@/shared/api/http'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useGet } from '@/shared/reading/useGet'
import { clockOfMinutes } from '../minutes'
import { useOpenPage } from '../useOpenPage'
import Bookings from './Bookings.vue'
import BookSheet from './BookSheet.vue'
import CloseSheet from './CloseSheet.vue'
import PlanSheet from './PlanSheet.vue'
import { useVenueWords } from './useVenueWords'

const props = defineProps<{ id: string }>()
const { t, day } = useFormat()
const { when, distance } = useVenueWords()
const { data, refusal, load } = useGet('/api/venues/{id}', () => ({ id: props.id }))
useOpenPage(['venue'], load, () => props.id)
const { act, fault } = useCommands(load)
const sheet = ref<'book' | 'change' | 'close'>()
const lift = (lifts: string) =>
  act(() => post('/api/venues/{id}/close', { forGood: false, lifts }, { id: props.id }))

const facts = computed(() => {
  const { kind, seats, opens, closes, daysOff, approves } = data.value!.plan
  const hours = `${clockOfMinutes(opens)}–${clockOfMinutes(closes)}`
  return [
    t(`venues.kinds.${kind}`),
    t(daysOff ? 'venues.everyDay' : 'venues.workingDays', { hours }),
    seats && t('venues.seats', { n: seats }),
    approves && t('venues.fields.approves'),
  ].filter(Boolean)
})
</script>

<template>
  <div class="page narrow stack">
    <Pending v-if="!data" :refusal="refusal" @retry="load" />
    <template v-else>
      <h1>{{ data.plan.name }}</h1>
      <section v-for="it in data.closures" :key="it.id" class="card stack" data-testid="venue-closed">
        <p>
          {{
            t(it.until ? 'venues.closedBetween' : 'venues.closedFrom', {
              from: day(it.from),
              until: day((it.until ?? 1) - 1),
              why: it.reason,
            })
          }}
        </p>
        <p v-if="it.nearest">
          <RouterLink class="link" :to="`/activities/venues/${it.nearest.id}`">{{
            t('venues.nearest', {
              name: it.nearest.name,
              far: distance(it.nearest.metres),
            })
          }}</RouterLink>
        </p>
        <p v-if="data.keeps">
          <button type="button" class="button slim" @click="lift(it.id)">{{ t('venues.lift') }}</button>
        </p>
      </section>
      <section class="card stack">
        <p>
          {{ data.plan.address }}
          <a v-if="data.plan.phone" class="link" :href="`tel:${data.plan.phone}`">{{ data.plan.phone }}</a>
        </p>
        <p class="small quiet">{{ facts.join(' · ') }}</p>
        <p class="small quiet">{{ t('venues.keptBy', { name: data.nodeName }) }}</p>
        <button type="button" class="button primary" data-testid="venue-book" @click="sheet = 'book'">
          {{ t('venues.book') }}
        </button>
        <RefusalNote :refusal="fault" />
        <p v-if="data.keeps" class="row">
          <button type="button" class="button slim" data-testid="venue-edit" @click="sheet = 'change'">
            {{ t('venues.change') }}
          </button>
          <button type="button" class="button slim soft" data-testid="venue-close" @click="sheet = 'close'">
            {{ t('venues.close.title') }}
          </button>
        </p>
      </section>
      <Bookings v-if="data.bookings.length" :bookings="data.bookings" :reload="load" />
      <section class="card stack" data-testid="venue-taken">
        <h2>{{ t('venues.taken') }}</h2>
        <p v-if="!data.taken.length" class="quiet">{{ t('venues.allFree') }}</p>
        <ul v-else class="list">
          <li v-for="it in data.taken" :key="it.from" class="spread">
            {{ when(it) }}<span v-if="it.isHeld" class="tag">{{ t('venues.states.held') }}</span>
          </li>
        </ul>
      </section>
      <BookSheet v-if="sheet === 'book'" :venue="data" :reload="load" @close="sheet = undefined" />
      <PlanSheet v-if="sheet === 'change'" :venue="data" @close="sheet = undefined" />
      <CloseSheet v-if="sheet === 'close'" :id="id" @close="sheet = undefined" />
    </template>
  </div>
</template>
