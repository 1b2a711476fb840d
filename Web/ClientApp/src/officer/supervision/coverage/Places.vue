<script setup lang="ts">
import { ref } from 'vue'
import type { WorkPlace } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

/** What each place needs and has. */
defineProps<{ places: WorkPlace[] }>()
const PAGE = 50
const COLUMNS = ['enterprises', 'needed', 'workers', 'shortfall'] as const
const { t, count } = useFormat()
const shown = ref(PAGE)
</script>

<template>
  <table data-testid="places">
    <thead>
      <tr>
        <th scope="col">{{ t('coverage.place.name') }}</th>
        <th
          v-for="it in COLUMNS"
          :key="it"
          scope="col"
          class="number"
          :class="{ spare: it === 'enterprises' }"
        >
          {{ t(`coverage.place.${it}`) }}
        </th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="place in places.slice(0, shown)" :key="place.node">
        <th scope="row">{{ place.cluster ? place.name : t('coverage.place.rest') }}</th>
        <td v-for="it in COLUMNS" :key="it" class="number" :class="{ spare: it === 'enterprises' }">
          {{ count(place[it]) }}
        </td>
      </tr>
    </tbody>
  </table>
  <button v-if="places.length > shown" type="button" class="button" @click="shown += PAGE">
    {{ t('act.more') }}
  </button>
</template>

<style scoped src="@/shared/pages/table.css"></style>
