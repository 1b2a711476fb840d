<script setup lang="ts">
import { computed, ref } from 'vue'
import AdminPage from '@/admin/admin/AdminPage.vue'
import { post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useGet } from '@/shared/reading/useGet'

/** Each background job with its last success, the worst first. */
const { t, say, date, clock } = useFormat()
const { data, refusal, load } = useGet('/api/admin/jobs')
const isTroubled = (job: { state: string }) => ['failing', 'stuck', 'silent'].includes(job.state)
const troubled = computed(() => data.value?.jobs.filter(isTroubled).length ?? 0)
const moment = (at: number) => `${date(at)} ${clock(at)}`
const every = (seconds: number) =>
  seconds < 60 ? t('jobs.seconds', { n: seconds }) : t('jobs.minutes', { n: seconds / 60 })
const confirming = ref(false)

async function confirmClock() {
  await post('/api/admin/jobs/confirm-clock', {})
  await load()
  confirming.value = false
}
</script>

<template>
  <AdminPage :lead="t('jobs.lead')" :data="data" :refusal="refusal" @reload="load">
    <section v-if="data?.clockDoubt" class="card stack" data-testid="clock-doubt">
      <h2>{{ t('jobs.clock.title') }}</h2>
      <p>{{ say(data.clockDoubt) }}</p>
      <p class="quiet">{{ t('jobs.clock.advice') }}</p>
      <p>
        <button type="button" class="button" data-testid="clock-confirm" @click="confirming = true">
          {{ t('jobs.clock.confirm') }}
        </button>
      </p>
      <FormSheet
        v-if="confirming"
        :title="t('jobs.clock.title')"
        :confirm="t('jobs.clock.confirm')"
        testid="clock-confirm-send"
        :run="confirmClock"
        @close="confirming = false"
      >
        <p>{{ t('jobs.clock.ask') }}</p>
      </FormSheet>
    </section>
    <section v-if="data" class="card stack">
      <h2>
        {{ troubled ? t('jobs.troubled', { n: troubled }) : t('jobs.allWell') }}
      </h2>
      <p v-if="troubled" class="quiet">{{ t('jobs.advice') }}</p>
      <ul class="list" data-testid="jobs">
        <li v-for="job in data.jobs" :key="job.id" :data-testid="`job-${job.id}`">
          <p class="spread">
            <b>{{ say({ zh: job.zh, en: job.en }) }}</b>
            <span class="tag" :class="{ pine: job.state === 'ok', ochre: isTroubled(job) }">{{
              t(`jobs.states.${job.state}`)
            }}</span>
          </p>
          <p class="small quiet">
            {{ job.succeededAt ? t('jobs.succeeded', { at: moment(job.succeededAt) }) : t('jobs.never') }} ·
            {{ every(job.everySeconds) }}
          </p>
          <p v-if="isTroubled(job)" class="small details">
            <code>{{ job.id }}</code>
            <span v-if="job.node">{{ t('jobs.node', { node: job.node }) }}</span>
            <template v-if="job.failingSince">
              <span>{{ t('jobs.failingSince', { at: moment(job.failingSince) }) }}</span>
              <span v-if="job.faultId">{{ t('jobs.fault', { id: job.faultId }) }}</span>
              <RouterLink v-else to="/admin">{{ t('jobs.seeOverview') }}</RouterLink>
            </template>
          </p>
        </li>
      </ul>
    </section>
  </AdminPage>
</template>

<style scoped>
.tag {
  flex: none;
}
.details {
  display: flex;
  flex-wrap: wrap;
  gap: 0 12px;
  overflow-wrap: anywhere;
}
</style>
