<script setup lang="ts">
import { ref } from 'vue'
import { readVotePolicy, setVotePolicy } from '@/member/organisation/rights/api'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'
import { useReader } from '@/shared/reading/useReader'

/** Votes for those whose formal relation is elsewhere: off, unless the organisation above turned it on for a time. */
const props = defineProps<{ node: string }>()
const DAY = 86_400_000
const { t, date } = useFormat()
const reason = ref('')
const days = ref(90)

const {
  data: policy,
  refusal: unread,
  load,
} = useReader(() => readVotePolicy(props.node), { key: () => props.node })
const {
  busy,
  refusal,
  submit: set,
  attach,
} = useForm(async () => {
  const now = Date.now()
  await setVotePolicy(props.node, {
    version: policy.value!.version,
    allowed: !policy.value!.holds,
    reason: reason.value.trim(),
    since: now,
    until: now + days.value * DAY,
  }).finally(load)
  reason.value = ''
})
</script>

<template>
  <section v-if="policy" class="card stack" data-testid="vote-policy" :data-holds="policy.holds">
    <p class="spread">
      <span class="legend">{{ t('offices.votePolicy.title') }}</span>
      <span class="tag" :class="{ ochre: policy.holds }">{{
        t(policy.holds ? 'offices.votePolicy.on' : 'offices.votePolicy.off')
      }}</span>
    </p>
    <p class="small quiet">{{ t('offices.votePolicy.line') }}</p>
    <p v-if="policy.holds" class="small">
      {{ policy.reason }} · {{ date(policy.since!) }} – {{ date(policy.until!) }}
    </p>
    <form v-if="policy.maySet" :ref="attach" class="stack" @submit.prevent="set">
      <Field
        v-model="reason"
        :label="t('offices.votePolicy.reason')"
        limit="SetVotePolicy.reason"
        testid="policy-reason"
      />
      <Field
        v-if="!policy.holds"
        v-model="days"
        :label="t('offices.votePolicy.days')"
        optional
        type="number"
        min="1"
        max="365"
      />
      <RefusalNote :refusal="refusal ?? unread" />
      <button class="button" :aria-busy="busy" data-testid="policy-set">
        {{ t(policy.holds ? 'offices.votePolicy.end' : 'offices.votePolicy.allow') }}
      </button>
    </form>
  </section>
</template>
