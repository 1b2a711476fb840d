<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { post } from '@/shared/api/http'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useCommands } from '@/shared/forms/useCommand'
import { useNow } from '@/shared/live/clock'
import { useNotice } from '@/shared/live/useNotice'
import AmendmentList from '@/shared/pages/AmendmentList.vue'
import { useGet } from '@/shared/reading/useGet'
import CertificateTag from './CertificateTag.vue'
import ClassFacts from './ClassFacts.vue'
import ExamCard from './ExamCard.vue'
import Pending from '@/shared/pages/Pending.vue'

/** A class or course for a participant: enrol, check in, take the exam. */
const EARLY_CHECK_IN_MS = 30 * 60_000
const props = defineProps<{ id: string }>()
const { t, clock, dayClock } = useFormat()
const [route, router, now] = [useRoute(), useRouter(), useNow()]
const at = { id: props.id }
const { data, refusal, load } = useGet('/api/training/classes/{id}', () => at)
const { act, busy, fault } = useCommands(load)
useNotice(['training'], load, () => props.id)
const code = ref('')
const leaving = ref(false)

const placed = computed(() => data.value?.brief.standing === 'placed')
const isOpen = computed(
  () => data.value?.brief.state === 'open' && now.value < (data.value.brief.endsAt ?? 0),
)
const mustCheckIn = computed(
  () =>
    placed.value &&
    data.value?.currentHalfDay !== undefined &&
    !data.value.checkedIn.includes(data.value.currentHalfDay),
)
const enrol = () => act(() => post('/api/training/classes/{id}/enrol', {}, at))
const leave = () => act(() => post('/api/training/classes/{id}/leave', {}, at))
const checkIn = (code: string) => act(() => post('/api/training/classes/{id}/check-in', { code }, at))

// The hall's QR code leads here with the code in the address.
if (typeof route.query.code === 'string') {
  void checkIn(route.query.code)
  void router.replace({ query: {} })
}
// Check-in and the exam open at set times, often while the page is already showing.
watch(
  () =>
    data.value?.plan.halfDays
      .flatMap((it) => [it.startsAt - EARLY_CHECK_IN_MS, it.startsAt, it.endsAt])
      .filter((it) => it < now.value).length,
  (_, before) => before !== undefined && load(),
)
</script>

<template>
  <div class="page with-side">
    <div class="stack">
      <Pending v-if="!data" :refusal="refusal" @retry="load" />
      <template v-else>
        <h1>{{ data.plan.title }}</h1>
        <p class="row quiet">
          {{ data.brief.nodeName }} ·
          {{
            data.plan.online
              ? t('training.hours.count', { n: data.plan.hours })
              : t('training.taken', { n: data.brief.placed, of: data.brief.places })
          }}
          <span v-if="data.plan.openToHeads" class="tag">{{ t('training.fields.openToHeads') }}</span>
        </p>
        <p v-if="data.cancelReason" class="fault">
          {{ t('training.cancelled', { why: data.cancelReason }) }}
        </p>
        <AmendmentList v-else :lines="data.amendments" />
        <section v-if="isOpen && !data.exam?.endsAt" class="card main stack">
          <template v-if="placed || data.position">
            <h2 aria-live="polite" data-testid="class-standing">
              {{
                !placed
                  ? t('training.position', { n: data.position })
                  : data.currentHalfDay === undefined || mustCheckIn
                    ? t('training.placed')
                    : t('training.checkedIn')
              }}
            </h2>
            <form v-if="mustCheckIn" class="stack" @submit.prevent="checkIn(code)">
              <Field v-model="code" :label="t('training.code')" inputmode="numeric" testid="class-code" />
              <button class="button primary" :aria-busy="busy" data-testid="class-check-in">
                {{ t('training.checkIn') }}
              </button>
            </form>
            <p v-else class="small quiet">
              {{ t(placed ? 'training.placedHint' : 'training.positionHint') }}
            </p>
            <p v-if="!data.checkedIn.length">
              <button type="button" class="button slim" data-testid="class-leave" @click="leaving = true">
                {{ t('training.leave') }}
              </button>
            </p>
          </template>
          <template v-else>
            <button
              type="button"
              class="button primary"
              :aria-busy="busy"
              data-testid="class-enrol"
              @click="enrol"
            >
              {{ t(data.brief.placed < data.brief.places ? 'training.enrol' : 'training.queue') }}
            </button>
            <p class="small quiet">{{ t('training.nameShown') }}</p>
          </template>
        </section>
        <RefusalNote :refusal="fault ?? refusal" />
        <p v-if="data.certificate" class="card row">
          <RouterLink
            class="link"
            :to="`/certificate/${data.certificate.id}`"
            data-testid="class-certificate"
            >{{ t('training.certificate.title') }}</RouterLink
          >
          <CertificateTag :state="data.certificate.state" />
          {{ data.certificate.revokeReason }}
        </p>
        <template v-if="!data.exam?.endsAt">
          <ClassFacts v-if="data.plan.online" :plan="data.plan" />
          <section v-else class="card stack">
            <h2>{{ t('training.fields.halfDays') }}</h2>
            <ul class="list">
              <li v-for="(it, nth) in data.plan.halfDays" :key="nth" class="spread">
                <span>{{ dayClock(it.startsAt) }}–{{ clock(it.endsAt) }}</span>
                <span v-if="data.checkedIn.includes(nth)" class="tag pine">{{
                  t('training.checkedIn')
                }}</span>
              </li>
            </ul>
            <p class="small quiet">
              {{ t(data.exam ? 'training.certificate.rule' : 'training.certificate.noExam') }}
            </p>
          </section>
        </template>
        <ExamCard
          v-if="data.exam && (placed || data.plan.online)"
          :id="id"
          :exam="data.exam"
          :plan="data.plan"
          :reload="load"
        />
        <ConfirmSheet
          v-if="leaving"
          :title="t('training.leave')"
          :text="t('training.leaveHint')"
          :confirm="t('act.confirm')"
          :run="leave"
          @close="leaving = false"
        />
      </template>
    </div>
    <div v-if="data" class="stack">
      <ClassFacts v-if="!data.plan.online" :plan="data.plan" :base-name="data.baseName" />
      <p class="card">
        <RouterLink class="link" to="/me/month">{{ t('training.mine') }}</RouterLink>
      </p>
    </div>
  </div>
</template>
