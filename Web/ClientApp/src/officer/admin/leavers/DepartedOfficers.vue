<script setup lang="ts">
import { ref } from 'vue'
import type { DecideReading, DepartedOfficer } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import PersonName from '@/shared/pages/PersonName.vue'

/** Officers who have left the company, for the level above and for operators. Its page needs the words of `leavers`. */
defineProps<{
  officers: DepartedOfficer[]
  decide: (member: string, asked: DecideReading) => Promise<unknown>
}>()
const emit = defineEmits<{ changed: [] }>()
const { t, term, date } = useFormat()
const reason = ref('')
const stateOf = (it: DepartedOfficer) => (it.reads ? 'reads' : it.decidedAt ? 'paused' : 'waiting')
const STEPS = { waiting: ['resume', 'pause'], paused: ['resume'], reads: ['pause'] }
</script>

<template>
  <section class="card stack" data-testid="departed-officers">
    <h2>{{ t('leavers.officers.title') }}</h2>
    <p class="small quiet">{{ t('leavers.officers.lead') }}</p>
    <ul class="list">
      <li v-for="it in officers" :key="it.member" class="stack">
        <p>
          <b><PersonName :of="it" /></b> {{ it.nodeName }} · {{ term('role', it.role) }}
        </p>
        <p class="small quiet">
          {{ t(`leavers.officers.${stateOf(it)}`, { day: date(it.decidedAt ?? it.leftAt) }) }} {{ it.reason }}
        </p>
        <div v-if="it.mayDecide" class="row">
          <ActButton
            v-for="step in STEPS[stateOf(it)]"
            :key="step"
            :label="t(`leavers.officers.${step}`)"
            :testid="`reading-${step}`"
            :run="() => decide(it.member, { reads: step === 'resume', reason })"
            @open="reason = ''"
            @done="emit('changed')"
          >
            <p class="quiet"><PersonName :of="it" /> {{ it.nodeName }} · {{ term('role', it.role) }}</p>
            <Field
              v-model="reason"
              :label="t('leavers.officers.reason')"
              limit="DecideReading.reason"
              testid="reading-reason"
            />
          </ActButton>
        </div>
      </li>
    </ul>
  </section>
</template>
