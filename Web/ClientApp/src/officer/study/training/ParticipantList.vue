<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import CertificateTag from '@/member/study/training/CertificateTag.vue'
import Field from '@/shared/forms/Field.vue'
import { useCommands } from '@/shared/forms/useCommand'
import { compareNames } from '@/shared/pages/names'
import { post } from '@/shared/api/http'
import type { ClassDesk, Participant } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNow } from '@/shared/live/clock'
import { nameOf } from '@/shared/pages/people'

/** The participants of a class: check-in by name for one half-day at a time, and certificates. */
const EARLY_CHECK_IN_MS = 30 * 60_000
const props = defineProps<{ desk: ClassDesk; isOpen: boolean; reload: () => Promise<void> }>()
const { t, clock, dayClock } = useFormat()
const { act, fault } = useCommands(props.reload)
const now = useNow()
const at = { id: props.desk.brief.id }
const started = computed(() =>
  props.desk.plan.halfDays.filter((it) => it.startsAt - EARLY_CHECK_IN_MS <= now.value),
)
const halfDay = ref(Math.max(0, started.value.length - 1))
const search = ref('')
const chosen = shallowRef<Participant>()
const sheet = ref<'remove' | 'revoke'>()
const reason = ref('')
const shownName = (it: Participant) => nameOf(it) || t('common.withheld')
const isPresent = (it: Participant) => it.checkedIn.includes(halfDay.value)
const shown = computed(() =>
  props.desk.participants
    .filter((it) => shownName(it).includes(search.value.trim()))
    .sort((a, b) => compareNames(shownName(a), shownName(b))),
)

function toggle(it: Participant) {
  chosen.value = it
  const body = { member: it.member, halfDay: halfDay.value, present: !isPresent(it) }
  return act(() => post('/api/training/classes/{id}/attendance', body, at))
}
function ask(it: Participant, action: typeof sheet.value) {
  chosen.value = it
  sheet.value = action
  fault.value = undefined
  reason.value = ''
}
async function confirm() {
  const body = { member: chosen.value!.member }
  if (sheet.value === 'remove') await post('/api/training/classes/{id}/remove', body, at)
  else await post('/api/training/classes/{id}/revoke', { ...body, reason: reason.value }, at)
  await props.reload()
  sheet.value = undefined
}
</script>

<template>
  <section class="card stack">
    <div class="spread">
      <h2>{{ t('training.desk.participants') }}</h2>
      <button type="button" class="button slim soft" @click="reload">{{ t('training.desk.refresh') }}</button>
    </div>
    <p v-if="!desk.participants.length" class="quiet">{{ t('training.empty.participants') }}</p>
    <template v-else>
      <Field
        v-if="started.length"
        v-model="halfDay"
        :label="t('training.hall.count', { n: desk.participants.filter(isPresent).length })"
        optional
      >
        <option v-for="(it, nth) in started" :key="nth" :value="nth">
          {{ dayClock(it.startsAt) }}–{{ clock(it.endsAt) }}
        </option>
      </Field>
      <input
        v-model="search"
        class="input"
        type="search"
        :placeholder="t('training.desk.search')"
        :aria-label="t('training.desk.search')"
      />
    </template>
    <ul class="list">
      <li v-for="it in shown" :key="it.member" class="stack" data-testid="participant">
        <div class="row">
          <div class="who">
            <p class="row">
              <b>{{ shownName(it) }}</b>
              <template v-if="it.certificate">
                <RouterLink class="link small" :to="`/certificate/${it.certificate.id}`">{{
                  t('training.certificate.title')
                }}</RouterLink>
                <CertificateTag :state="it.certificate.state" />
              </template>
            </p>
            <p class="small quiet">
              {{
                [
                  it.unit,
                  t('training.desk.attended', { n: it.checkedIn.length, of: desk.plan.halfDays.length }),
                ]
                  .filter(Boolean)
                  .join(' · ')
              }}
            </p>
            <button
              v-if="it.certificate?.state === 'valid'"
              type="button"
              class="link small"
              data-testid="participant-revoke"
              @click="ask(it, 'revoke')"
            >
              {{ t('training.desk.revoke') }}
            </button>
            <button
              v-if="isOpen && !it.checkedIn.length"
              type="button"
              class="link small"
              @click="ask(it, 'remove')"
            >
              {{ t('training.desk.remove') }}
            </button>
          </div>
          <button
            v-if="started.length && desk.brief.state === 'open'"
            type="button"
            class="button slim"
            :aria-pressed="isPresent(it)"
            data-testid="participant-check-in"
            @click="toggle(it)"
          >
            {{ t(isPresent(it) ? 'training.checkedIn' : 'training.checkIn') }}
          </button>
        </div>
        <RefusalNote v-if="chosen?.member === it.member" :refusal="fault" />
      </li>
    </ul>
    <FormSheet
      v-if="sheet && chosen"
      :title="shownName(chosen)"
      :confirm="t(`training.desk.${sheet}`)"
      testid="participant-confirm"
      :run="confirm"
      @close="sheet = undefined"
    >
      <p class="quiet">{{ t(`training.desk.${sheet}Hint`) }}</p>
      <Field
        v-if="sheet === 'revoke'"
        v-model="reason"
        :label="t('training.desk.reason')"
        limit="RevokeCertificate.reason"
      />
    </FormSheet>
  </section>
</template>

<style scoped>
.who {
  flex: 1 1 11rem;
}
</style>
