<script setup lang="ts">
import { ref } from 'vue'
import Field from '@/shared/forms/Field.vue'
import { useCommands } from '@/shared/forms/useCommand'
import { post } from '@/shared/api/http'
import type { OwnAppointment } from '@/shared/api/schema'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { serverNow } from '@/shared/live/clock'

/** One of the reader's appointments, with the papers to bring. */
const props = defineProps<{ appointment: OwnAppointment; reload: () => Promise<unknown> }>()
const { t, day, clock } = useFormat()
const { act, fault } = useCommands(props.reload)
const { id } = props.appointment
const [ticked, disputing, reason] = [ref([...props.appointment.ticked]), ref(false), ref('')]

const tick = () => act(() => post('/api/appointments/{id}/papers', { papers: ticked.value }, { id }))
const cancel = () => act(() => post('/api/appointments/{id}/cancel', {}, { id }))
const dispute = () =>
  post('/api/appointments/{id}/dispute', { reason: reason.value }, { id }).finally(props.reload)
</script>

<template>
  <section class="card stack" data-testid="appointment">
    <p class="spread">
      <b>{{ day(appointment.startsAt) }} {{ clock(appointment.startsAt) }}</b>
      <span class="tag" :class="{ pine: appointment.state === 'booked' }" data-testid="appointment-state">{{
        t(appointment.isDisputed ? 'appointments.disputed' : `appointments.states.${appointment.state}`)
      }}</span>
    </p>
    <p>{{ [appointment.agencyName, appointment.service, appointment.place].filter(Boolean).join(' · ') }}</p>
    <template v-if="appointment.state === 'booked'">
      <p data-testid="appointment-number">{{ t('appointments.number', { number: appointment.number }) }}</p>
      <fieldset v-if="appointment.papers.length">
        <legend class="legend">{{ t('appointments.papers') }}</legend>
        <label v-for="it in appointment.papers" :key="it" class="paper">
          <input v-model="ticked" type="checkbox" :value="it" data-testid="paper" @change="tick" />
          {{ it }}
        </label>
      </fieldset>
      <p v-if="appointment.startsAt > serverNow()">
        <button type="button" class="button slim soft" data-testid="appointment-cancel" @click="cancel">
          {{ t('appointments.cancel') }}
        </button>
      </p>
    </template>
    <RouterLink v-else-if="appointment.dispute" class="link" :to="`/services/cases/${appointment.dispute}`">{{
      t('appointments.toDispute')
    }}</RouterLink>
    <p v-else-if="appointment.state === 'noShow'">
      <button type="button" class="button slim" data-testid="no-show-dispute" @click="disputing = true">
        {{ t('appointments.dispute') }}
      </button>
    </p>
    <RefusalNote :refusal="fault" />
    <ConfirmSheet
      v-if="disputing"
      :title="t('appointments.disputeTitle')"
      :text="t('appointments.disputeReaders')"
      :confirm="t('appointments.disputeSend')"
      :run="dispute"
      @close="disputing = false"
    >
      <Field
        v-model="reason"
        :label="t('appointments.disputeReason')"
        limit="DisputeNoShow.reason"
        optional
      />
    </ConfirmSheet>
  </section>
</template>

<style scoped>
.paper {
  display: flex;
  align-items: center;
  gap: 12px;
  min-height: 2.75rem;
}
.paper input {
  flex: none;
  width: 1.25rem;
  height: 1.25rem;
  accent-color: var(--ink);
}
</style>
