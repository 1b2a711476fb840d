<script setup lang="ts">
import { computed } from 'vue'
import { readPlace } from '@/member/organisation/rights/api'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useReader } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'
import { placePath, stepPath } from './kinds'

/** What an organisation or an enterprise is, where it stands, and how to come to it. */
const props = defineProps<{ id: string }>()
const { t, term } = useFormat()
const session = useSession()
const { data: place, refusal, load } = useReader(() => readPlace(props.id), { key: () => props.id })
const enterprise = computed(() => place.value?.sort === 'enterprise')
/** Who is there for those who work in an enterprise. */
const cover = computed(() => (enterprise.value ? place.value?.line.at(-1) : undefined))
</script>

<template>
  <div class="page narrow stack">
    <template v-if="!place">
      <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load" />
      <Loading v-else :rows="4" />
    </template>
    <template v-else>
      <header class="stack head">
        <h1>{{ place.name }}</h1>
        <p class="row">
          <span class="tag">{{ enterprise ? t('find.place.enterprise') : term('kind', place.sort) }}</span>
          <span v-if="enterprise" class="quiet">{{
            [place.industry, place.region].filter(Boolean).join(' · ')
          }}</span>
        </p>
      </header>
      <section v-if="place.line.length" class="card stack" data-testid="place-line">
        <h2>{{ t(enterprise ? 'find.place.cover' : 'find.place.line') }}</h2>
        <p v-if="cover">{{ t('find.place.coverLine', { name: cover.name }) }}</p>
        <ol class="line">
          <li v-for="it in place.line" :key="it.id">
            <RouterLink class="link" :to="stepPath(it.id)">{{ it.name }}</RouterLink>
          </li>
        </ol>
      </section>
      <section class="card stack" data-testid="place-ways">
        <h2>{{ t('find.place.ways') }}</h2>
        <RouterLink
          v-if="place.opens"
          class="button primary"
          :to="placePath(place)"
          data-testid="place-open"
          >{{ t('find.place.open') }}</RouterLink
        >
        <RouterLink v-if="cover" class="button" :to="stepPath(cover.id)" data-testid="place-cover">{{
          cover.name
        }}</RouterLink>
        <template v-if="place.mayMove">
          <RouterLink class="button" :to="`/transfer/new?to=${place.id}`" data-testid="place-move">{{
            t('find.place.move')
          }}</RouterLink>
          <p class="small quiet">{{ t('find.place.moveLine') }}</p>
        </template>
        <template v-if="place.mayVisit">
          <RouterLink class="button" :to="`/card/new?to=${place.id}`" data-testid="place-visit">{{
            t('find.place.visit')
          }}</RouterLink>
          <p class="small quiet">{{ t('find.place.visitLine') }}</p>
        </template>
        <p v-if="!place.mayMove && place.below.length" class="small quiet">{{ t('find.place.below') }}</p>
        <p class="small">
          {{ t('find.place.ask') }}
          <RouterLink class="link" to="/ask" data-testid="place-ask">{{ t('find.ask') }}</RouterLink>
        </p>
      </section>
      <section v-if="place.below.length" class="card stack" data-testid="place-below">
        <h2>{{ t('find.place.belowTitle') }}</h2>
        <ul class="list">
          <li v-for="it in place.below" :key="it.id" class="spread">
            <RouterLink class="link" :to="stepPath(it.id)">{{ it.name }}</RouterLink>
            <span class="tag">{{ term('kind', it.sort) }}</span>
          </li>
        </ul>
      </section>
      <p v-if="session.me?.branch === place.id" class="small quiet">{{ t('find.place.yours') }}</p>
    </template>
  </div>
</template>

<style scoped>
.head {
  gap: 6px;
}
.line {
  display: flex;
  flex-wrap: wrap;
  gap: 0 8px;
  padding: 0;
  list-style: none;
}
.line li:not(:last-child)::after {
  content: ' ›';
  color: var(--ink-2);
}
</style>
