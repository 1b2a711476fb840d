<script setup lang="ts">
import { useOpenPage } from '@/later/services/useOpenPage'
import Pending from '@/shared/pages/Pending.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useGet } from '@/shared/reading/useGet'
import Own from './Own.vue'
import RowLink from '@/later/services/RowLink.vue'

const { t, day, clock } = useFormat()
const { data, refusal, load } = useGet('/api/appointments')
useOpenPage(['slots', 'activity', 'case'], load)
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <Pending v-if="!data" :refusal="refusal" @retry="load" />
    <template v-else>
      <p v-if="data.limitedUntil" class="card">
        {{ t('appointments.limited', { day: day(data.limitedUntil - 1) }) }}
      </p>
      <Own v-for="it in data.own" :key="it.id" :appointment="it" :reload="load" />
      <h2>{{ t('appointments.days') }}</h2>
      <StateBlock v-if="!data.days.length" class="card" :text="t('appointments.none')" />
      <ul v-else class="card list">
        <li v-for="it in data.days" :key="it.id">
          <p class="spread">
            <RowLink :to="`/services/appointments/${it.id}`" data-testid="duty-link">{{
              it.agencyName
            }}</RowLink>
            <span class="tag">{{
              it.free ? t('appointments.free', { n: it.free }) : t('appointments.full')
            }}</span>
          </p>
          <p class="small">{{ day(it.startsAt) }} {{ clock(it.startsAt) }}–{{ clock(it.endsAt) }}</p>
          <p class="small quiet">{{ it.services.join(' · ') }}</p>
        </li>
      </ul>
    </template>
  </div>
</template>
