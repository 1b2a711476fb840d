<script setup lang="ts">
import { computed, onUnmounted, ref, watch } from 'vue'
import { closeCensus, readCensus } from '@/member/registry/census/api'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import { useReader } from '@/shared/reading/useReader'
import { useLive } from '@/shared/stores/live'
import Lines from './Lines.vue'
import Progress from './Progress.vue'
import Reconcile from './Reconcile.vue'
import Reopen from './Reopen.vue'

const props = defineProps<{ id: string }>()
const emit = defineEmits<{ changed: [] }>()
const { t, dayClock } = useFormat()
const live = useLive()
const asking = ref(false)
const turn = ref(0)
const decides = computed(
  () => census.value?.mayDecide && !census.value.takes && census.value.census.closedAt !== undefined,
)
let watched: string | undefined

const { data: census, refusal, load } = useReader(() => readCensus(props.id), { key: () => props.id })
watch(census, follow)
function follow() {
  const node = census.value?.census.node
  if (!node) return
  watched = node
  void live.connection.invoke('WatchBranch', node, true).catch(() => undefined)
}
async function close() {
  await closeCensus(props.id)
  await changed()
}
async function changed() {
  await load()
  turn.value++
  emit('changed')
}
useNotice(
  ['census'],
  () => void load(),
  () => props.id,
)
onUnmounted(() => {
  if (watched) void live.connection.invoke('WatchBranch', watched, false).catch(() => undefined)
})
</script>

<template>
  <div class="stack">
    <RouterLink to="/census" class="link back">{{ t('census.list') }}</RouterLink>
    <template v-if="!census">
      <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="load" />
      <Loading v-else :rows="6" />
    </template>
    <template v-else>
      <header class="spread top">
        <div>
          <p class="small quiet">{{ census.nodeName }}</p>
          <h2 class="title">{{ census.census.title }}</h2>
          <p class="small quiet">
            {{
              census.census.closedAt
                ? t('census.closedAt', { at: dayClock(census.census.closedAt) })
                : t('census.until', { at: dayClock(census.census.closesAt) })
            }}
          </p>
        </div>
        <button
          v-if="census.mayDecide && !census.census.closedAt"
          type="button"
          class="button"
          data-testid="census-close"
          @click="asking = true"
        >
          {{ t('census.close') }}
        </button>
        <Reopen v-else-if="census.mayDecide" :id="id" :closes-at="census.census.closesAt" @done="changed" />
      </header>
      <Progress :census="census" />
      <Reconcile :census="census" />
      <Lines :key="turn" :census="census" :decides="!!decides" @changed="load" />
      <ConfirmSheet
        v-if="asking"
        :title="t('census.close')"
        :text="t('census.closeHint')"
        :confirm="t('census.close')"
        :run="close"
        @close="asking = false"
      />
    </template>
  </div>
</template>

<style scoped>
.top {
  flex-wrap: wrap;
}
.title {
  font-size: 1.375rem;
}
</style>
