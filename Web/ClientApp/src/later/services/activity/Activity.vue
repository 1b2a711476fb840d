<script setup lang="ts">
import { computed, ref } from 'vue'
import AmendButton from '@/shared/pages/AmendButton.vue'
import AmendmentList from '@/shared/pages/AmendmentList.vue'
import Pending from '@/shared/pages/Pending.vue'
import { get, post } from '@/shared/api/http'
import { useFormat } from '@/shared/format/useFormat'
import { useNow } from '@/shared/live/clock'
import { useEvent } from '@/shared/live/useEvent'
import ReasonSheet, { type Reasoned } from '../ReasonSheet.vue'
import { useGet } from '@/shared/reading/useGet'
import Roster from '../Roster.vue'
import { useOpenPage } from '../useOpenPage'
import Contest from './Contest.vue'
import HostSearch from './HostSearch.vue'
import Places from './Places.vue'
import PlanSheet from './PlanSheet.vue'
import { statusOf } from './status'

const props = defineProps<{ id: string }>()
const { t, dayClock } = useFormat()
const now = useNow()
const { data, refusal, load } = useGet('/api/activities/{id}', () => ({ id: props.id }))
useOpenPage(['activity'], load, () => props.id)
// Its live part has opened or closed.
useEvent('news', () => void load())
const [changing, step] = [ref(false), ref<Reasoned>()]
const ended = computed(() => ['declined', 'cancelled'].includes(data.value?.brief.state ?? ''))
const runs = computed(() => !ended.value && now.value < (data.value?.brief.endsAt ?? 0))
const cancelWord = computed(() =>
  t(data.value?.brief.state === 'proposed' ? 'activity.drop' : 'activity.cancel'),
)

function cancel() {
  step.value = {
    title: cancelWord.value,
    hint: t('activity.cancelHint'),
    send: (reason) => post('/api/activities/{id}/cancel', { reason }, { id: props.id }),
  }
}
</script>

<template>
  <div class="page with-side">
    <div class="stack">
      <Pending v-if="!data" :refusal="refusal" @retry="load" />
      <template v-else>
        <h1>{{ data.brief.title }}</h1>
        <p class="row quiet">
          <span class="tag" data-testid="activity-state">{{ t(statusOf(data.brief)) }}</span>
          {{ t(`activity.kinds.${data.brief.kind}`) }} ·
          {{ t(data.brief.membersOnly ? 'activity.membersOnly' : 'activity.everybody') }} · {{ data.place }}
        </p>
        <p v-if="data.brief.hosts.length" data-testid="activity-hosts">
          {{ t('activity.hostedBy', { names: data.brief.hosts.join(t('activity.and')) }) }}
        </p>
        <p v-if="ended && data.reason">{{ t('activity.because', { why: data.reason }) }}</p>
        <p v-if="data.mayAmend?.includes('activityRestored')" class="row">
          <AmendButton
            kind="activityRestored"
            :run="(request) => post('/api/activities/{id}/restore', request, { id })"
            @done="load"
          >
            <p class="quiet">{{ t('activity.restoreHint') }}</p>
          </AmendButton>
        </p>
        <HostSearch v-if="runs" :activity="data" :reload="load" />
        <Contest v-if="data.contest" :activity="data" :contest="data.contest" :runs="runs" :reload="load" />
        <Places :activity="data" :reload="load" />
      </template>
    </div>
    <div v-if="data" class="stack">
      <section class="card stack">
        <h2>{{ t('activity.fields.about') }}</h2>
        <p v-if="data.about" class="about">{{ data.about }}</p>
        <p v-if="data.brief.kind === 'aid'" class="small quiet">{{ t('activity.households') }}</p>
        <p class="small quiet">
          {{ data.brief.nodeName }}
          <template v-if="data.brief.way"> · {{ t(`activity.ways.${data.brief.way}`) }}</template>
          <template v-if="data.proposer"> · {{ t('activity.proposedBy', { name: data.proposer }) }}</template>
        </p>
        <p v-if="data.may.manages && runs" class="row">
          <button type="button" class="button slim" data-testid="activity-change" @click="changing = true">
            {{ t('activity.change') }}
          </button>
          <button type="button" class="button slim" data-testid="activity-cancel" @click="cancel">
            {{ cancelWord }}
          </button>
        </p>
        <p v-if="data.mayAmend?.includes('awardWithdrawn')" class="row">
          <AmendButton
            kind="awardWithdrawn"
            :run="(request) => post('/api/activities/{id}/withdraw-award', request, { id })"
            @done="load"
          >
            <p class="quiet">{{ t('activity.withdrawAwardHint') }}</p>
          </AmendButton>
        </p>
        <AmendmentList :lines="data.amendments" />
      </section>
      <Roster
        v-if="data.may.host"
        :subject="id"
        :title="data.brief.title"
        :options="
          data.options.length > 1 ? data.options.map((it) => it.title || dayClock(it.startsAt)) : undefined
        "
        :figures="data.options.map((it) => `${it.taken}+${it.waiting}`).join()"
        :read="() => get('/api/activities/{id}/roster', { id })"
      />
      <PlanSheet v-if="changing" :activity="data" @close="changing = false" @saved="load" />
      <ReasonSheet v-if="step" :step="step" :reload="load" @close="step = undefined" />
    </div>
  </div>
</template>

<style scoped>
.about {
  white-space: pre-line;
}
</style>
