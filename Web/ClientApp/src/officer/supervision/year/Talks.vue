<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import Unconfirmed from '@/member/organisation/sights/Unconfirmed.vue'
import { useQuery } from '@/officer/supervision/records/useRecords'
import StateBlock from '@/shared/components/StateBlock.vue'
import { closingYear } from '@/shared/format/closingYear'
import { toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { serverNow } from '@/shared/live/clock'
import { useNodeNotices } from '@/shared/live/useNodeNotices'
import Pending from '@/shared/pages/Pending.vue'
import { useGet } from '@/shared/reading/useGet'
import TalkRow from './TalkRow.vue'
import { usePages } from './usePages'

/** 谈心谈话 of one year. The day is chosen once, and then each person takes one tap. */
const props = defineProps<{ id: string }>()
const { t } = useFormat()
const today = toField(serverNow()).slice(0, 10)
const thisYear = Number(today.slice(0, 4))
const chosenYear = useQuery('year', () => String(closingYear(today)))
const year = computed(() => Number(chosenYear.value))
const { data, refusal, load } = useGet('/api/nodes/{id}/talks', () => ({ id: props.id, year: year.value }))
const onlyLacking = ref(false)
const { shown, hasMore, more } = usePages(() =>
  data.value?.people.filter((it) => it.lacking || !onlyLacking.value),
)
const isOpen = computed(() => year.value >= thisYear - 1)
const day = ref('')
const dayField = ref<{ element: HTMLInputElement }>()
watch(year, (it) => (day.value = it >= closingYear(today) ? today : ''), { immediate: true })
useNodeNotices(() => [props.id], ['duties'], load)
</script>

<template>
  <div class="page narrow stack">
    <header class="spread">
      <div>
        <h1>{{ t('year.talks.title') }}</h1>
        <p class="quiet">{{ data?.name }}</p>
      </div>
      <select v-model="chosenYear" class="input" :aria-label="t('year.which')" data-testid="talks-year">
        <option v-for="it in new Set([thisYear - 1, thisYear, year])" :key="it" :value="String(it)">
          {{ t('year.title', { year: it }) }}
        </option>
      </select>
    </header>
    <Unconfirmed />
    <div>
      <p class="quiet">{{ t('year.talks.lead') }}</p>
    </div>
    <Pending v-if="!data" :refusal="refusal" @retry="load" />
    <StateBlock v-else-if="!data.people.length && !data.withheld" class="card" :text="t('year.talks.none')" />
    <template v-else>
      <Field
        v-if="isOpen"
        ref="dayField"
        v-model="day"
        :label="t('year.talks.day', { year })"
        type="date"
        :min="`${year}-01-01`"
        :max="today"
        testid="talks-day"
      />
      <p role="status" data-testid="people-count">
        {{ t('year.talks.count', { year, n: data.have, all: data.needs }) }}
        <span v-if="data.withheld" class="small quiet">{{
          t('year.talks.withheld', { n: data.withheld })
        }}</span>
      </p>
      <div class="choices">
        <label class="choice">
          <input v-model="onlyLacking" type="checkbox" />
          <span>{{ t('year.talks.onlyLacking') }}</span>
        </label>
      </div>
      <ul v-if="shown?.length" class="card list">
        <TalkRow
          v-for="it in shown"
          :key="it.member"
          :node="id"
          :person="it"
          :year="year"
          :day="day"
          :today="today"
          :is-open="isOpen"
          :check-day="() => dayField!.element.reportValidity()"
          :reload="load"
        />
      </ul>
      <button v-if="hasMore" type="button" class="button" @click="more">{{ t('year.branches.more') }}</button>
    </template>
    <RouterLink class="link" :to="`/org/year/${id}?year=${year}`">{{ t('year.back') }}</RouterLink>
  </div>
</template>

<style scoped>
select {
  width: auto;
}
:deep(input[type='date']) {
  max-width: 14rem;
}
</style>
