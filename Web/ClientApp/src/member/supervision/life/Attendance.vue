<script setup lang="ts">
import { computed } from 'vue'
import { readAttendance } from '@/shared/api/gatherings'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { wholeMinutes } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import { useReader } from '@/shared/reading/useReader'

/** Every gathering that the member was called to, in any organisation, with the time spent there. */
const { t, term, day, count } = useFormat()
const { data: lines, refusal, load } = useReader(readAttendance)
const attended = computed(() => lines.value?.filter((it) => it.presence === 'present') ?? [])
const spent = computed(() => wholeMinutes(attended.value.reduce((sum, it) => sum + it.seconds, 0)))
</script>

<template>
  <Loading v-if="!lines && !refusal" :rows="1" />
  <section v-else-if="refusal || lines?.length" class="card stack">
    <h2>{{ t('life.attendance') }}</h2>
    <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load" />
    <template v-else-if="lines">
      <details class="fold" data-testid="me-attendance">
        <summary>
          <b class="figure">{{ t('life.attended', { n: count(attended.length) }) }}</b>
          <span>{{ t('life.spent', { n: count(spent) }) }}</span>
        </summary>
        <ul class="list">
          <li v-for="line in lines" :key="line.gathering">
            <RouterLink class="topic" :to="`/minutes/${line.gathering}`">{{ line.topic }}</RouterLink>
            <p class="small quiet">
              {{ day(line.openedAt) }} · {{ term('presence', line.presence) }}
              <span v-if="line.disputed" class="tag">{{ t('common.disputed') }}</span>
              <template v-if="line.presence === 'present'">
                · {{ t('common.minutes', { n: wholeMinutes(line.seconds) }) }} ·
                {{ t('life.share', { n: Math.round(line.share * 100) }) }}
              </template>
            </p>
          </li>
        </ul>
      </details>
    </template>
  </section>
</template>

<style scoped>
summary {
  gap: 16px;
}
.figure {
  flex: none;
}
.topic {
  font-weight: 600;
  text-decoration: none;
}
</style>
