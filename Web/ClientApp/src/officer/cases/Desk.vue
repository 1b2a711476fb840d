<script setup lang="ts">
import { computed, ref } from 'vue'
import Case from '@/member/cases/Case.vue'
import CaseRow from '@/member/cases/CaseRow.vue'
import { withKinds } from '@/member/cases/kinds'
import Stale from '@/shared/pages/Stale.vue'
import { get } from '@/shared/api/http'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import Either from '@/shared/pages/Either.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { usePaged } from '@/shared/reading/usePaged'
import { useSession } from '@/shared/stores/session'
import AgencyClocks from '@/officer/services/agencies/AgencyClocks.vue'
import Pools from '@/officer/services/agencies/Pools.vue'

/** One list of all kinds, the earliest deadline first, and beside it the case that is chosen. */
defineProps<{ id?: string }>()
const { t, count } = useFormat()
const done = ref(false)
const shown = ref<InstanceType<typeof Case>>()
const list = usePaged((_, after) => withKinds(get('/api/cases', { done: done.value, after })), {
  key: () => done.value,
})
const lateBelow = computed(() => list.first.value?.lateBelow ?? 0)
const { items, next, refusal } = list
useNotice(['desk'], () => Promise.all([list.load(), shown.value?.load()]))
const session = useSession()
</script>

<template>
  <div class="page split" :class="{ chosen: id }">
    <div class="stack">
      <PageTitle />
      <Either
        v-model="done"
        :label="t('cases.desk.title')"
        :off="[t('cases.desk.running'), 'cases-running']"
        :on="[t('cases.desk.done'), 'cases-done']"
      />
      <p v-if="lateBelow" class="quiet" data-testid="late-below">
        {{ t('cases.desk.lateBelow', { n: count(lateBelow) }) }}
      </p>
      <Pools v-if="session.has('services')" />
      <AgencyClocks v-if="session.has('services')" :cases="items ?? []" />
      <Stale
        look="list"
        :as-of="items?.length ? list.at.value : undefined"
        :refusal="list.failure.value"
        @retry="list.load"
      />
      <Loading v-if="!items && !refusal" :rows="5" />
      <StateBlock
        v-else-if="items && !items.length"
        class="card"
        :text="t(done ? 'cases.desk.noneDone' : 'cases.desk.none')"
      />
      <ol v-else-if="items" class="list card">
        <CaseRow
          v-for="it in items"
          :key="it.id"
          :summary="it"
          :to="`/org/cases/${it.id}`"
          :current="it.id === id"
          dated
        />
      </ol>
      <button v-if="next" type="button" class="button" @click="list.more">{{ t('cases.desk.more') }}</button>
    </div>
    <div class="stack">
      <template v-if="id">
        <RouterLink to="/org/cases" class="link back">{{ t('cases.desk.back') }}</RouterLink>
        <Case ref="shown" :key="id" :door="{ id }" heading="h2" />
      </template>
      <StateBlock v-else :text="t('cases.desk.choose')" />
    </div>
  </div>
</template>
