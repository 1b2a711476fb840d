<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import type { YearProposal } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'

/** The meetings that are planned for the year, and the way to take the plan back. */
const props = defineProps<{ node: string; proposal: YearProposal }>()
const emit = defineEmits<{ changed: [] }>()
const { t, term, date, clock } = useFormat()
const reason = ref('')
const withdraw = () =>
  post(
    '/api/nodes/{id}/year-plan/withdraw',
    { year: props.proposal.year, reason: reason.value },
    { id: props.node },
  )
</script>

<template>
  <section class="card stack">
    <div class="spread">
      <h2>{{ t('planning.planned') }}</h2>
      <ActButton
        v-if="proposal.canWithdraw"
        :label="t('planning.withdraw')"
        testid="plan-withdraw"
        :run="withdraw"
        @done="emit('changed')"
      >
        <p class="quiet">{{ t('planning.withdrawLine') }}</p>
        <Field
          v-model="reason"
          :label="t('plans.reason')"
          limit="WithdrawYearPlan.reason"
          testid="plan-reason"
        />
      </ActButton>
    </div>
    <p class="small quiet">{{ t('planning.change') }}</p>
    <ul class="list">
      <li v-for="it in proposal.plan.meetings" :key="it.id" data-testid="plan-meeting">
        <RouterLink class="link" :to="`/meeting/${it.id}`">{{ it.topic }}</RouterLink>
        <p class="small quiet">
          {{ date(it.at) }} {{ clock(it.at) }} · {{ term('type', it.kind) }} · {{ it.host }}
          <span v-if="it.state !== 'planned'" class="tag">{{ term('state', it.state) }}</span>
        </p>
      </li>
    </ul>
  </section>
</template>
