<script setup lang="ts">
import { ref } from 'vue'
import Pending from '@/shared/pages/Pending.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useGet } from '@/shared/reading/useGet'
import { useOpenPage } from '../useOpenPage'
import ActivityRows from './ActivityRows.vue'
import PlanSheet from './PlanSheet.vue'

const { t, dayClock } = useFormat()
const { data, refusal, load } = useGet('/api/activities')
useOpenPage(['activity'], load)
const proposing = ref(false)
</script>

<template>
  <div class="page narrow stack">
    <div class="spread">
      <PageTitle />
      <button
        v-if="data?.units.length"
        type="button"
        class="button slim"
        data-testid="activity-propose"
        @click="proposing = true"
      >
        {{ t('activity.propose') }}
      </button>
    </div>
    <Pending v-if="!data" :refusal="refusal" @retry="load" />
    <template v-else>
      <section v-if="data.offers.length" class="card stack" data-testid="activity-offers">
        <h2>{{ t('activity.offers') }}</h2>
        <ul class="list">
          <li v-for="it in data.offers" :key="it.enterprise + it.activity">
            <RouterLink class="link" :to="`/activities/all/${it.activity}`">{{ it.title }}</RouterLink>
            <p class="small quiet">
              {{ t('activity.offered', { name: it.enterprise, kind: t(`activity.kinds.${it.kind}`) }) }} ·
              {{ dayClock(it.startsAt) }}
            </p>
          </li>
        </ul>
      </section>
      <ActivityRows v-if="data.coming.length" class="card" :activities="data.coming" />
      <StateBlock v-else class="card" :text="t('activity.none')" />
      <details v-if="data.past.length" class="card fold">
        <summary>{{ t('activity.past') }}</summary>
        <ActivityRows :activities="data.past" />
      </details>
      <PlanSheet
        v-if="proposing"
        :units="data.units"
        @close="proposing = false"
        @saved="$router.push(`/activities/all/${$event}`)"
      />
    </template>
  </div>
</template>
