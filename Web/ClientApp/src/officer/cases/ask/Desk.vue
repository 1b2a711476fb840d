<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { readDesk } from '@/shared/api/consultations'
import type { Consultation } from '@/shared/api/wire'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import Either from '@/shared/pages/Either.vue'
import WaitingRow from '@/shared/pages/WaitingRow.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useReader } from '@/shared/reading/useReader'
import { useConsultations } from '@/shared/stores/consultations'
import PageTitle from '@/shared/pages/PageTitle.vue'
import QuestionRow from '@/member/cases/ask/QuestionRow.vue'
import { nameOf } from '@/shared/pages/people'
import LateBelow from './LateBelow.vue'

/** The waiting list of an officer: live, longest wait first. */
const { t } = useFormat()
const lists = useConsultations()
const closed = ref(false)
const shown = computed(() => (closed.value ? done.value : lists.desk))
const waits = (it: Consultation) => !closed.value && !!it.waitingSince && !it.moved
const waiting = computed(() => shown.value?.filter(waits) ?? [])
const others = computed(() => shown.value?.filter((it) => !waits(it)) ?? [])
const about = (it: Consultation) =>
  [
    nameOf({ member: it.member, name: it.memberName }),
    t(`ask.topics.${it.topic}`),
    it.officerName ? t('ask.officer', { name: it.officerName }) : t('ask.nobody'),
  ].join(t('waiting.comma'))

const { data: done, ...past } = useReader(async () => (await readDesk(true)).consultations, {
  when: () => closed.value,
})
const refusal = computed(() => (closed.value ? past.refusal.value : lists.refusal))
const load = () => (closed.value ? past.load() : lists.load())
watch(closed, (isClosed) => isClosed || lists.load(), { immediate: true })
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <Either
      v-model="closed"
      :label="t('ask.deskTitle')"
      :off="[t('ask.open'), 'desk-open']"
      :on="[t('ask.closedTab'), 'desk-closed']"
    />
    <LateBelow />
    <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!shown" as="waiting" />
    <StateBlock
      v-else-if="!shown.length"
      class="card"
      :text="t(closed ? 'ask.deskClosedEmpty' : 'ask.deskEmpty')"
    />
    <ol class="card" data-testid="desk-list" aria-live="polite">
      <WaitingRow
        v-for="(it, at) in waiting"
        :key="it.id"
        :since="it.waitingSince!"
        :due="it.waitingSince! + lists.limitSeconds * 1000"
        :what="it.subject"
        :limit="about(it)"
        data-testid="desk-waiting"
      >
        <RouterLink
          class="button slim"
          :class="{ primary: !at }"
          :to="`/desk/${it.id}`"
          data-testid="consultation-row"
          >{{ t('ask.reply') }}</RouterLink
        >
      </WaitingRow>
    </ol>
    <ul v-if="others.length" class="list card">
      <li v-for="it in others" :key="it.id">
        <QuestionRow :item="it" :limit-seconds="lists.limitSeconds" />
      </li>
    </ul>
    <RouterLink to="/org/desk-duty" class="link" data-testid="desk-duty">{{
      t('ask.duty.title')
    }}</RouterLink>
  </div>
</template>
