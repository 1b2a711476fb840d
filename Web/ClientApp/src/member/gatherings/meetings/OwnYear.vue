<script setup lang="ts">
import { ref, watch } from 'vue'
import { get } from '@/shared/api/http'
import Pending from '@/shared/pages/Pending.vue'
import { useLoaded } from '@/shared/pages/useLoaded'
import YearMarks from './YearMarks.vue'
import YearSelect from './YearSelect.vue'

/** The member's own row of the year's attendance. */
const year = ref<number>()
const { data, refusal, load } = useLoaded(() => get('/api/me/file', { year: year.value }))
watch(year, load)
</script>

<template>
  <Pending v-if="!data" :refusal="refusal" @retry="load" />
  <section v-else class="card stack">
    <div class="spread">
      <h2>{{ $t('meetings.own.title', { year: data.year }) }}</h2>
      <YearSelect :model-value="data.year" @update:model-value="year = $event" />
    </div>
    <YearMarks :meetings="data.meetings" :note="$t('meetings.own.sameForSecretary')" />
  </section>
</template>
