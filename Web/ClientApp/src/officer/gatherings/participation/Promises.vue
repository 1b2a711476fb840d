<script setup lang="ts">
import { computed, ref } from 'vue'
import type { OpenPromise, PromiseSummary } from '@/shared/api/schema'
import { toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import { serverNow } from '@/shared/live/clock'

/** Whether what was promised in meetings is done. The words of a promise made below stay in its room. */
const props = defineProps<{ promises: PromiseSummary; year: number; most: number }>()
const DAY_MS = 86_400_000
const { t, count, date } = useFormat()
const showsAll = ref(false)
const open = computed(() => props.promises.open)
const shown = computed(() => (showsAll.value ? open.value : open.value.slice(0, props.most)))
const unlisted = computed(() => props.promises.running + props.promises.late - open.value.length)
const daysLate = ({ due }: OpenPromise) =>
  (Date.parse(toField(serverNow()).slice(0, 10)) - Date.parse(due)) / DAY_MS
</script>

<template>
  <section class="stack" data-testid="participation-promises">
    <h2>{{ t('participation.promises') }}</h2>
    <p v-if="!promises.done && !promises.declined && !open.length" class="small quiet">
      {{ t('participation.noPromises') }}
    </p>
    <ul v-else class="card list">
      <li>
        <h3>
          {{
            t('participation.promiseCounts', {
              done: count(promises.done),
              running: count(promises.running),
              late: count(promises.late),
            })
          }}
        </h3>
        <p class="tiny quiet">
          {{ t('participation.doneIn', { year }) }}
          {{ promises.declined ? t('participation.declined', { n: count(promises.declined) }) : '' }}
        </p>
      </li>
      <li v-for="(it, at) in shown" :key="at" class="small" data-testid="participation-promise">
        <RouterLink v-if="it.gathering" class="link" :to="`/discussion/${it.gathering}`">{{
          it.text ?? it.hostName
        }}</RouterLink>
        <template v-else>{{ t('participation.promiseOf', { name: it.hostName }) }}</template>
        <p class="tiny quiet">
          <span v-if="daysLate(it) > 0" class="tag ochre">{{
            t('participation.late', { n: daysLate(it) })
          }}</span>
          <template v-else>{{ t('participation.due', { day: date(it.due) }) }}</template>
        </p>
      </li>
    </ul>
    <p v-if="showsAll && unlisted" class="small quiet">
      {{ t('participation.laterPromises', { n: count(unlisted) }) }}
    </p>
    <button
      v-if="open.length > most"
      type="button"
      class="link small"
      :aria-expanded="showsAll"
      @click="showsAll = !showsAll"
    >
      {{
        t(`participation.${showsAll ? 'fewer' : 'morePromises'}`, { n: count(open.length + unlisted - most) })
      }}
    </button>
  </section>
</template>

<style scoped src="./side.css"></style>
