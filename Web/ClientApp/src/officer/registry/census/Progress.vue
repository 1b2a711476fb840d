<script setup lang="ts">
import type { Census } from '@/member/registry/census/api'
import { useFormat } from '@/shared/format/useFormat'
import { answered, RELATIONS } from '@/member/registry/census/sums'

/** Headcount = answered + unanswered, drawn and said, for the whole and for each node right below. */
defineProps<{ census: Census }>()
const { t, term, count } = useFormat()
</script>

<template>
  <section class="card stack" aria-live="polite">
    <h2 data-testid="census-progress">
      {{
        t('census.progress', {
          headcount: count(census.headcount),
          answered: count(census.answered),
          unanswered: count(census.unanswered),
        })
      }}
    </h2>
    <progress :max="census.headcount || 1" :value="census.answered" :aria-label="t('census.answered')" />
    <ul class="parts">
      <li v-for="it in RELATIONS" :key="it">
        <span class="quiet">{{ term('relation', it) }}</span>
        <strong :data-testid="`census-${it}`">{{ count(answered(census.cells, it)) }}</strong>
        <progress :max="census.headcount || 1" :value="answered(census.cells, it)" aria-hidden="true" />
      </li>
    </ul>
    <details v-if="census.parts.length" class="fold">
      <summary>{{ t('census.parts') }}</summary>
      <ul class="list">
        <li v-for="it in census.parts" :key="it.id">
          <div class="spread">
            <span>{{ it.name }}</span>
            <span class="figure">{{ count(it.answered) }} / {{ count(it.headcount) }}</span>
          </div>
          <progress :max="it.headcount || 1" :value="it.answered" :aria-label="it.name" />
        </li>
      </ul>
    </details>
  </section>
</template>

<style scoped>
progress {
  width: 100%;
}
.parts {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(120px, 1fr));
  gap: 12px;
}
.parts li {
  display: grid;
}
</style>
