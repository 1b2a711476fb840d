<script setup lang="ts">
import { computed, ref } from 'vue'
import { readGathering } from '@/shared/api/gatherings'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import Pending from '@/shared/pages/Pending.vue'
import { useGet } from '@/shared/reading/useGet'
import { useReader } from '@/shared/reading/useReader'
import ReplayActions from './ReplayActions.vue'
import ReplayPlayer from './ReplayPlayer.vue'

const props = defineProps<{ id: string }>()
const { t, say, dayClock } = useFormat()
const { data: brief } = useReader(() => readGathering(props.id), { key: () => props.id })
const { data: mark } = useGet('/api/gatherings/{id}/mark', () => ({ id: props.id }))
const { data, refusal, load } = useGet('/api/gatherings/{id}/replay', () => ({ id: props.id }))
const replay = computed(
  () =>
    data.value && {
      ...data.value,
      turns: data.value.turns.map((it) => ({ ...it, name: it.name || t('common.withheld') })),
    },
)

const isDeleted = ref(false)
/** The player starts anew after each, because it holds sound that is gone. */
const changes = ref(0)
async function reload(): Promise<void> {
  await load()
  changes.value++
}
</script>

<template>
  <div class="page stack">
    <header class="spread">
      <div>
        <h1>{{ brief?.topic ?? t('replay.title') }}</h1>
        <p v-if="brief?.openedAt" class="small quiet">
          {{ t('replay.title') }} · {{ brief.nodeName }} · {{ dayClock(brief.openedAt) }}
        </p>
      </div>
      <RouterLink v-if="brief" class="button soft slim" :to="`/minutes/${id}`">{{
        t('replay.minutes')
      }}</RouterLink>
    </header>
    <p v-if="mark?.catchUp" class="small">
      <RouterLink class="link" :to="`/minutes/${id}`">{{ t('replay.catchUp') }}</RouterLink>
    </p>
    <StateBlock v-if="isDeleted" :title="t('replay.deleted')" />
    <StateBlock v-else-if="refusal?.rule === 'replay.none'" :title="say(refusal)" />
    <ReplayPlayer
      v-else-if="replay && !refusal"
      :id="id"
      :key="changes"
      v-slot="{ position }"
      :replay="replay"
    >
      <ReplayActions
        :id="id"
        :replay="replay"
        :topic="brief?.topic ?? ''"
        :position="position"
        @changed="reload"
        @deleted="isDeleted = true"
      />
    </ReplayPlayer>
    <Pending v-else :refusal="refusal" @retry="load" />
  </div>
</template>

<style scoped>
.page {
  max-width: 1200px;
}
header .button {
  flex: none;
}
</style>
