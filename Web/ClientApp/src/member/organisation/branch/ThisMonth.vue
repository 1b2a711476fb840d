<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import { get } from '@/shared/api/http'
import { useFormat } from '@/shared/format/useFormat'
import { useWords } from '@/shared/i18n'
import { useNow } from '@/shared/live/clock'
import { useEvent } from '@/shared/live/useEvent'
import { useNotice } from '@/shared/live/useNotice'
import { useReader } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'

/** This month's gatherings, held and to come. Nothing here is marked as late, and nobody as absent. */
const props = defineProps<{ id: string }>()
const Life = defineAsyncComponent(() =>
  Promise.all([import('@/member/supervision/life/Life.vue'), useWords(['life'])]).then(([it]) => it),
)
const { t, say, term, dayClock, yearMonth } = useFormat()
const now = useNow()
const { data, load } = useReader(
  async () => (useSession().has('records') ? get('/api/nodes/{id}/this-month', { id: props.id }) : undefined),
  { key: () => props.id },
)
useNotice(['duties'], load, () => props.id)
// Thousands hear of a gathering above in the same moment, so only the branch's own are read at once.
useEvent('news', ({ gathering }) => gathering.node === props.id && void load())
</script>

<template>
  <Life brief />
  <section v-if="data?.duties.length || data?.gatherings.length" class="card stack" data-testid="this-month">
    <h2>{{ t('branch.month.title', { month: yearMonth(data.month) }) }}</h2>
    <p v-if="data.duties.length" class="row">
      <span v-for="it in data.duties" :key="it.id" class="tag" :class="{ pine: it.done }">
        {{ say(it)
        }}{{ it.done || it.planned ? ` · ${t(it.done ? 'branch.month.done' : 'branch.planned')}` : '' }}
      </span>
    </p>
    <ul class="list">
      <li v-for="(it, at) in data.gatherings" :key="at">
        <RouterLink v-if="it.id" class="link" :to="`/${it.held ? 'minutes' : 'meeting'}/${it.id}`">{{
          it.topic
        }}</RouterLink>
        <p v-else>{{ term('type', it.type) }}</p>
        <p class="small quiet">
          {{
            [
              dayClock(it.at),
              it.id && term('type', it.type),
              it.host,
              t(it.held ? 'branch.month.held' : it.at <= now ? 'branch.month.open' : 'branch.planned'),
            ]
              .filter(Boolean)
              .join(' · ')
          }}
        </p>
      </li>
    </ul>
  </section>
</template>
