<script setup lang="ts">
import { onMounted, ref, shallowRef } from 'vue'
import { refusalOf } from '@/shared/api/refusal'
import { readVotePolicy, setVotePolicy, type VotePolicy } from '@/member/organisation/rights/api'
import { requestId } from '@/shared/live/ids'
import type { Refusal } from '@/shared/api/wire'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Votes for those whose formal relation is elsewhere: off, unless the organisation above turned it on for a time. */
const props = defineProps<{ node: string }>()
const DAY = 86_400_000
const { t, date } = useFormat()
const policy = shallowRef<VotePolicy>()
const reason = ref('')
const days = ref(90)
const busy = ref(false)
const refusal = ref<Refusal>()
let request = requestId()

async function load() {
  try {
    policy.value = await readVotePolicy(props.node)
  } catch (error) {
    refusal.value = refusalOf(error)
  }
}

async function set(allowed: boolean) {
  busy.value = true
  refusal.value = undefined
  const now = Date.now()
  try {
    await setVotePolicy(props.node, {
      requestId: request,
      version: policy.value!.version,
      allowed,
      reason: reason.value.trim(),
      since: now,
      until: now + days.value * DAY,
    })
    reason.value = ''
  } catch (error) {
    refusal.value = refusalOf(error)
  } finally {
    request = requestId()
    await load()
    busy.value = false
  }
}
onMounted(load)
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
    <form v-if="policy.maySet" class="stack" @submit.prevent="set(!policy.holds)">
      <div class="field">
        <label for="policy-reason">{{ t('offices.votePolicy.reason') }}</label>
        <input
          id="policy-reason"
          v-model="reason"
          class="input"
          maxlength="200"
          required
          data-testid="policy-reason"
        />
      </div>
      <div v-if="!policy.holds" class="field">
        <label for="policy-days">{{ t('offices.votePolicy.days') }}</label>
        <input id="policy-days" v-model.number="days" class="input" type="number" min="1" max="365" />
      </div>
      <RefusalNote :refusal="refusal" />
      <button class="button" :aria-busy="busy" data-testid="policy-set">
        {{ t(policy.holds ? 'offices.votePolicy.end' : 'offices.votePolicy.allow') }}
      </button>
    </form>
  </section>
</template>
