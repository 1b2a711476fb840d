<script setup lang="ts">
import { computed } from 'vue'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNow } from '@/shared/live/clock'
import { useStudy } from '@/shared/stores/study'
import ColumnRow from './ColumnRow.vue'
import { columnsOfToday, isReminding } from './columns'
import Feature from './Feature.vue'

/** What there is to read today: one good piece, and the columns with what is new. */
defineProps<{ primary?: boolean; undated?: boolean }>()
const { t, day, clock } = useFormat()
const now = useNow()
const study = useStudy()
const columns = computed(() => (study.week ? columnsOfToday(study.week).filter((it) => it.items.length) : []))
</script>

<template>
  <StateBlock v-if="study.refusal" class="card" :refusal="study.refusal" retry @retry="study.load" />
  <Loading v-else-if="!study.week" :rows="9" />
  <template v-else>
    <p v-if="study.keptAt && !undated" class="small quiet">
      {{ t('study.kept', { t: `${day(study.keptAt)} ${clock(study.keptAt)}` }) }}
    </p>
    <p v-for="it in study.week.corrected" :key="it.id" class="card spread" data-testid="study-was-corrected">
      <span>{{ t('study.wasCorrected', { title: it.title }) }}</span>
      <RouterLink class="button soft slim" :to="`/study/${it.id}`">{{ t('study.look') }}</RouterLink>
    </p>
    <p v-if="isReminding(study.week, now)" class="note" role="status" data-testid="study-reminder">
      {{ t('study.reminder', { t: clock(study.week.remindAt!) }) }}
    </p>
    <Feature
      v-if="study.week.pick"
      class="card main"
      :item="study.week.pick"
      :label="t('study.pick')"
      :primary="primary"
    />
    <section v-if="columns.length" class="card" data-testid="study-columns">
      <div class="spread">
        <h2>{{ t('study.title') }}</h2>
        <RouterLink class="link small" to="/study"
          >{{ t('study.all') }}<span class="sr-only">{{ t('study.title') }}</span></RouterLink
        >
      </div>
      <ul>
        <ColumnRow v-for="it in columns" :key="it.column" v-bind="it" />
      </ul>
    </section>
  </template>
</template>
