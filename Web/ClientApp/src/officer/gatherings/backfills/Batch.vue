<script setup lang="ts">
import { computed, ref } from 'vue'
import BackfillTag from '@/member/gatherings/minutes/BackfillTag.vue'
import AddPhotos from '@/member/gatherings/record/AddPhotos.vue'
import { post } from '@/shared/api/http'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import { toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import AmendmentList from '@/shared/pages/AmendmentList.vue'
import Pending from '@/shared/pages/Pending.vue'
import { useGet } from '@/shared/reading/useGet'
import { useSession } from '@/shared/stores/session'
import ForYearTag from '@/member/gatherings/minutes/ForYearTag.vue'

/** The meetings of one table: the level above answers here, and the branch adds scans and signs them together. */
type Action = 'sign' | 'sign-all' | 'agree' | 'decline' | 'void' | 'withdraw'
const props = defineProps<{ id: string }>()
const { t, term, date } = useFormat()
const { data: batch, refusal, load } = useGet('/api/backfills/{id}', () => ({ id: props.id }))
const session = useSession()
const asking = ref<Action>()
const drafts = computed(() => batch.value?.meetings.filter((it) => it.state === 'closed').length)
const doubtful = computed(() => batch.value?.meetings.filter((it) => it.doubts) ?? [])
const unconfirmed = computed(() => doubtful.value.find((it) => it.doubts!.includes('unconfirmed')))
const actions = computed(() => {
  const { canSign, canDecide, canVoid, state } = batch.value!
  const offered: [Action, boolean][] = [
    ['sign', canSign && doubtful.value.length !== drafts.value],
    ['sign-all', canSign && doubtful.value.length > 0],
    ['agree', canDecide],
    ['decline', canDecide],
    [state === 'waiting' ? 'withdraw' : 'void', canVoid],
  ]
  return offered.filter(([, may]) => may).map(([action]) => action)
})
const goesOn = (action: Action) => action === 'sign' || action === 'agree'
const needsReason = (action: Action) => !goesOn(action) && action !== 'sign-all'
const wordOf = (action: Action) =>
  t(`backfills.batch.act.${action === 'sign' && doubtful.value.length ? 'signClear' : action}`)

async function run(reason: string) {
  const [action, at, asked] = [asking.value, { id: props.id }, { reason }]
  try {
    if (action === 'sign' || action === 'sign-all')
      await post('/api/backfills/{id}/sign', undefined, { ...at, doubtful: action === 'sign-all' })
    else if (action === 'void' || action === 'withdraw') await post('/api/backfills/{id}/void', asked, at)
    else await post('/api/backfills/{id}/decide', { ...asked, agree: action === 'agree' }, at)
  } finally {
    // Some of the meetings may be done although one was refused.
    await load()
  }
}
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ t('backfills.batch.title') }}</h1>
    <Pending v-if="!batch" :refusal="refusal" @retry="load" />
    <template v-else>
      <p>{{ batch.nodeName }}<BackfillTag :note="batch.note" /></p>
      <p
        class="card"
        role="status"
        data-testid="backfill-state"
        :data-state="batch.state"
        :data-drafts="drafts"
      >
        {{
          batch.state === 'entered'
            ? t(drafts ? 'backfills.batch.toSign' : 'backfills.batch.done', { n: drafts })
            : t(`backfills.batch.${batch.state}`, { reason: batch.reason })
        }}
      </p>
      <p v-if="unconfirmed && session.has('records')" class="card" data-testid="backfill-unconfirmed">
        {{ t('backfills.batch.unconfirmed') }}
        <RouterLink
          class="link"
          :to="`/org/year-people?node=${batch.node}&year=${toField(unconfirmed.at).slice(0, 4)}`"
          >{{ t('minutes.doubts.history') }}</RouterLink
        >
      </p>
      <AmendmentList :lines="batch.amendments" />
      <p v-if="actions.length" class="row">
        <button
          v-for="it in actions"
          :key="it"
          type="button"
          class="button"
          :class="goesOn(it) ? 'primary' : 'soft'"
          :data-testid="`backfill-${it}`"
          @click="asking = it"
        >
          {{ wordOf(it) }}
        </button>
      </p>
      <ul class="list card">
        <li v-for="it in batch.meetings" :key="it.id" class="row" data-testid="backfill-meeting">
          <div class="about">
            <RouterLink v-if="it.state" class="link" :to="`/minutes/${it.id}`">{{ it.topic }}</RouterLink>
            <b v-else>{{ it.topic }}</b>
            <p class="small quiet">
              {{ date(it.at) }} · {{ term('type', it.type) }}
              <ForYearTag :year="it.forYear" />
              <template v-if="it.present"> · {{ t('backfills.batch.came', { n: it.present }) }}</template>
              <template v-if="it.photos"> · {{ t('backfills.batch.photos', { n: it.photos }) }}</template>
            </p>
            <p v-if="it.doubts" class="row" data-testid="backfill-doubts">
              <span v-for="kind in it.doubts" :key="kind" class="tag ochre">{{
                t(`backfills.batch.doubts.${kind}`)
              }}</span>
            </p>
            <p v-if="it.text" class="small lines">{{ it.text }}</p>
          </div>
          <AddPhotos v-if="it.state === 'closed'" :id="it.id" @added="load" />
          <span v-else-if="it.state" class="tag">{{
            it.state === 'signed' ? t('minutes.signed') : term('state', 'voided')
          }}</span>
        </li>
      </ul>
    </template>
    <ConfirmSheet
      v-if="asking"
      :title="wordOf(asking)"
      :text="t(`backfills.batch.ask.${asking}`)"
      :ask="needsReason(asking) ? t('backfills.batch.reason') : undefined"
      limit="VoidMeeting.reason"
      :confirm="wordOf(asking)"
      :run="run"
      @close="asking = undefined"
    />
  </div>
</template>

<style scoped>
.about {
  flex: 1 1 14rem;
}
.lines {
  white-space: pre-wrap;
}
</style>
