<script setup lang="ts">
import { useFormat } from '@/shared/format/useFormat'
import { useHere } from '@/shared/shell/sitemap'
import type { Brief } from '@/shared/api/wire'
import { inNameOrder, nameOf, placeOf } from '@/shared/pages/people'
import type { FoundPage } from './findPages'
import type { Records } from './useDirect'

/** Pages, meetings, people and minutes that were found. */
defineProps<{ pages: FoundPage[]; meetings: Brief[]; records: Records }>()
const { t, term, date } = useFormat()
const { words } = useHere()
</script>

<template>
  <section v-if="pages.length" class="card stack">
    <h2 class="small quiet">{{ t('search.pages') }}</h2>
    <ul class="list">
      <li v-for="{ page, place } in pages" :key="page.to">
        <RouterLink class="spread" :to="page.to" data-testid="search-page">
          <b>{{ words(page.name) }}</b><span v-if="place" class="small quiet">{{ t(`nav.${place}`) }}</span>
        </RouterLink>
      </li>
    </ul>
  </section>
  <section v-if="meetings.length" class="card stack">
    <h2 class="small quiet">{{ t('search.meetings') }}</h2>
    <ul class="list">
      <li v-for="it in meetings" :key="it.id">
        <RouterLink
          class="spread"
          :to="`/${it.state === 'open' ? 'room' : 'meeting'}/${it.id}`"
          data-testid="search-meeting"
        >
          <b>{{ it.topic }}</b><span class="small quiet">{{ date(it.opensAt) }}</span>
        </RouterLink>
      </li>
    </ul>
  </section>
  <section v-if="records.people.length || records.officers?.length" class="card stack">
    <h2 class="small quiet">{{ t('search.people') }}</h2>
    <ul class="list">
      <li v-for="it in records.officers" :key="it.name + it.role">
        <RouterLink class="spread" to="/branch"
          ><b>{{ it.name }}</b><span class="small quiet">{{ term('role', it.role) }}</span></RouterLink
        >
      </li>
      <li v-for="it in inNameOrder(records.people)" :key="it.member">
        <RouterLink
          class="spread"
          :to="`/org/members?node=${it.node}&member=${it.member}`"
          data-testid="search-person"
        >
          <b>{{ nameOf(it) }}</b><span class="small quiet">{{ placeOf(it) }}</span>
        </RouterLink>
      </li>
    </ul>
  </section>
  <section v-if="records.minutes.length" class="card stack">
    <h2 class="small quiet">{{ t('search.minutes') }}</h2>
    <ul class="list">
      <li v-for="it in records.minutes" :key="it.id">
        <RouterLink class="lines" :to="`/minutes/${it.id}`" data-testid="search-minutes">
          <b>{{ it.topic }}</b>
          <span v-if="it.passage" class="quiet">{{ it.passage }}</span>
          <span class="tiny quiet">{{ [term('type', it.type), it.nodeName, date(it.at)].join(' · ') }}</span>
        </RouterLink>
      </li>
    </ul>
  </section>
</template>

<style scoped>
a {
  margin-block: -0.5rem;
  padding-block: 0.5rem;
  text-decoration: none;
}
a:hover b {
  text-decoration: underline;
}
.lines {
  display: grid;
  gap: 4px;
}
</style>
