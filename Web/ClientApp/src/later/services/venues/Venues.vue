<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import Pending from '@/shared/pages/Pending.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useGet } from '@/shared/reading/useGet'
import { useOpenPage } from '../useOpenPage'
import Bookings from './Bookings.vue'
import ImportSheet from './ImportSheet.vue'
import { rowsOf, type Point } from './near'
import PlanSheet from './PlanSheet.vue'
import { useVenueWords } from './useVenueWords'
import RowLink from '../RowLink.vue'

const PAGE = 20
const { t } = useFormat()
const { distance } = useVenueWords()
const { data, refusal, load } = useGet('/api/venues')
// The list is too large to be read again at every booking in the hub.
const { data: own, load: loadOwn } = useGet('/api/venue-bookings')
useOpenPage(['venue'], loadOwn)

/** It stays in this page: no request, address or storage gets it. */
const here = shallowRef<Point>()
const [word, shown, lost, sheet] = [ref(''), ref(PAGE), ref(false), ref<'add' | 'import'>()]
const rows = computed(() =>
  (data.value ? rowsOf(data.value, here.value) : []).filter((it) =>
    it.name.toLowerCase().includes(word.value.trim().toLowerCase()),
  ),
)

function locate() {
  lost.value = !navigator.geolocation
  navigator.geolocation?.getCurrentPosition(
    (found) => (here.value = found.coords),
    () => (lost.value = true),
    { timeout: 15_000, maximumAge: 60_000 },
  )
}
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <Bookings v-if="own?.bookings.length" :bookings="own.bookings" :reload="loadOwn" linked />
    <p v-if="data?.units.length" class="row">
      <button type="button" class="button slim" data-testid="venue-add" @click="sheet = 'add'">
        {{ t('venues.add') }}
      </button>
      <button type="button" class="button slim" data-testid="venue-import" @click="sheet = 'import'">
        {{ t('venues.import.title') }}
      </button>
      <RouterLink class="button slim" :to="`/activities/circle/${data.units[0]!.id}`" data-testid="circle">{{
        t('venues.circle.title')
      }}</RouterLink>
    </p>
    <Pending v-if="!data" :refusal="refusal" @retry="load" />
    <StateBlock v-else-if="!data.ids.length" class="card" :text="t('venues.none')" />
    <template v-else>
      <div class="find">
        <input
          v-model="word"
          class="input"
          type="search"
          :placeholder="t('venues.search')"
          :aria-label="t('venues.search')"
        />
        <button type="button" class="button" data-testid="venue-near" @click="locate">
          {{ t('venues.near') }}
        </button>
      </div>
      <p class="small quiet" role="status">{{ t(lost ? 'venues.lost' : 'venues.private') }}</p>
      <StateBlock v-if="!rows.length" class="card" :text="t('activity.nothingFound')" />
      <ul v-else class="card list">
        <li v-for="it in rows.slice(0, shown)" :key="it.id">
          <p class="spread">
            <RowLink :to="`/activities/venues/${it.id}`" data-testid="venue-link">{{ it.name }}</RowLink>
            <span v-if="it.closed" class="tag">{{ t('venues.closed') }}</span>
            <span v-else-if="it.metres !== undefined" class="small figure">{{ distance(it.metres) }}</span>
          </p>
          <p class="small quiet">{{ t(`venues.kinds.${it.kind}`) }}</p>
        </li>
      </ul>
      <button v-if="rows.length > shown" type="button" class="button" @click="shown += 5 * PAGE">
        {{ t('act.more') }}
      </button>
    </template>
    <PlanSheet v-if="sheet === 'add' && data" :units="data.units" @close="sheet = undefined" />
    <ImportSheet
      v-if="sheet === 'import' && data"
      :units="data.units"
      @changed="load"
      @close="sheet = undefined"
    />
  </div>
</template>

<style scoped>
.find {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: 8px;
}
</style>
