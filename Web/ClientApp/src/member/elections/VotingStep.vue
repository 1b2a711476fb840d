<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { VoteMethod } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import MethodSheet from './MethodSheet.vue'
import StepForm from './StepForm.vue'
import { namesOf, type StepProps } from './step'

/** The method and the next ballot. In the chair's console, it opens each vote. */
const props = defineProps<StepProps & { gathering?: string; adopted: boolean; late?: boolean }>()
const MIN_ON_PHONES = 5
const { t, term } = useFormat()
const editing = ref(false)
const method = computed(() => props.view.election.method)
const next = computed(() => props.view.next!)
const running = computed(() => props.view.votes.find((it) => it.state === 'open'))
const onPhones = computed(
  () => method.value?.onPhones && !props.late && (next.value.voters ?? Infinity) >= MIN_ON_PHONES,
)
const open = (topic: string, method: VoteMethod) => () =>
  post(
    '/api/gatherings/{id}/votes',
    {
      topic: `election.${topic}`,
      title: '',
      note: '',
      months: 0,
      subject: props.view.election.id,
      method: props.late ? 'paper' : method,
    },
    { id: props.gathering! },
  ).then(props.reload)
</script>

<template>
  <p v-if="method" class="small quiet">
    {{ t(method.onPhones ? 'elections.phones' : 'elections.paper') }} ·
    {{ t('elections.scrutineers', { names: namesOf(method.scrutineers) }) }}
  </p>
  <p v-if="running" class="running">{{ running.title }}</p>
  <template v-else>
    <p v-if="adopted" data-testid="election-next">
      {{
        t(next.runoff ? 'elections.runoff' : 'elections.next', {
          role: term('role', next.role),
          n: next.seats,
          names: namesOf(next.candidates),
        })
      }}
      <template v-if="next.voters">{{ t('elections.byCommittee', { n: next.voters }) }}</template>
    </p>
    <p v-if="!gathering" class="quiet">{{ t('elections.inMeeting') }}</p>
    <template v-else-if="adopted">
      <StepForm
        v-if="onPhones"
        :label="t('elections.openPhones')"
        testid="election-phones"
        quiet
        :run="open('ballot', 'phone')"
      />
      <StepForm
        :label="t('elections.openPaper')"
        testid="election-paper"
        quiet
        :run="open('ballot', 'paper')"
      />
      <StepForm
        v-if="next.mayReduce"
        :label="t('elections.reduce')"
        testid="election-reduce"
        quiet
        :run="open('reduce', 'open')"
      />
    </template>
    <StepForm
      v-else-if="method"
      :label="t('elections.adopt')"
      testid="election-adopt"
      quiet
      :run="open('method', 'open')"
    />
    <button
      v-if="view.organises"
      type="button"
      class="button"
      :class="{ soft: method }"
      data-testid="election-method"
      @click="editing = true"
    >
      {{ t(method ? 'elections.changeMethod' : 'elections.setMethod') }}
    </button>
  </template>
  <MethodSheet v-if="editing" :view="view" :reload="reload" @close="editing = false" />
</template>
