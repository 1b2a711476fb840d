<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useGet } from '@/shared/reading/useGet'
import { useSession } from '@/shared/stores/session'

/** The paper desk of a meeting that was entered later, for its chair and its scrutineers. */
const VotePanel = defineAsyncComponent(() => import('@/officer/gatherings/votes/VotePanel.vue'))
const MeetingElection = defineAsyncComponent(() => import('@/officer/elections/MeetingElection.vue'))
const props = defineProps<{ id: string }>()
const { t, dayClock } = useFormat()
const { data, refusal, load } = useGet('/api/gatherings/{id}', () => ({ id: props.id }))
const session = useSession()
</script>

<template>
  <div class="page narrow stack">
    <template v-if="data">
      <h1>{{ data.topic }}</h1>
      <p class="quiet">{{ data.nodeName }} · {{ dayClock(data.opensAt) }}</p>
      <VotePanel v-slot="{ chairs, version }" :gathering="id">
        <MeetingElection
          v-if="session.has('elections') && chairs && data.type === 'branchMeeting'"
          :gathering="id"
          :node="data.node"
          :version="version"
          late
        />
      </VotePanel>
      <RouterLink class="button" :to="`/minutes/${id}`">{{ t('room.openMinutes') }}</RouterLink>
    </template>
    <StateBlock v-else-if="refusal" :refusal="refusal" retry @retry="load" />
    <Loading v-else />
  </div>
</template>
