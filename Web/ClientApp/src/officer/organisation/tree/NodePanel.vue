<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import AskButton from '@/member/elections/AskButton.vue'
import { post } from '@/shared/api/http'
import { useReader } from '@/shared/reading/useReader'
import { kindsBelow, readPlace, type Line, type NodeVerb } from './api'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import EndedRecords from './EndedRecords.vue'
import KindSheet from './KindSheet.vue'
import NodeHistory from './NodeHistory.vue'
import NodeSheet from './NodeSheet.vue'
import PastRoster from './PastRoster.vue'

/** One node: where it stands on both lines, what the officer may do with it, what happened to it. */
const props = defineProps<{ id: string; line: Line }>()
const emit = defineEmits<{ changed: [id?: string]; placed: [above: string[]] }>()
const { t, term, count } = useFormat()
const verb = ref<NodeVerb | 'found' | 'kind'>()
const turn = ref(0)
const shown = computed(() =>
  props.line === 'sector' && place.value ? place.value.sectorLine : (place.value?.line ?? []),
)
const sector = computed(() => {
  const it = place.value
  return it?.node.sectorParent ? it.sectorLine.find((step) => step.id === it.node.sectorParent) : undefined
})
/** The other kinds that may stand where the node stands. */
const otherKinds = computed(() => {
  const it = place.value
  return it ? kindsBelow(it.line.at(-2)?.kind ?? 'committee').filter((kind) => kind !== it.node.kind) : []
})
const verbs = computed<(NodeVerb | 'found' | 'kind')[]>(() => {
  const it = place.value
  if (!it || it.ended) return []
  const own: NodeVerb[] = it.node.parent ? ['rename', 'move', 'merge', 'dissolve', 'sector'] : ['rename']
  return [
    ...(it.mayFound && kindsBelow(it.node.kind).length ? (['found'] as const) : []),
    ...(it.mayChange ? own : []),
    ...(it.mayChange && otherKinds.value.length ? (['kind'] as const) : []),
  ]
})

const { data: place, refusal, load } = useReader(() => readPlace(props.id), { key: () => props.id })
watch(place, () => {
  turn.value++
  emit(
    'placed',
    shown.value.slice(0, -1).map((step) => step.id),
  )
})
useNotice(['organisation'], load, () => props.id)

function done(id?: string) {
  verb.value = undefined
  // From a node that ended, go on to where its members went.
  if (!id || id === props.id) void load()
  emit('changed', id)
}

const restore = (asked: { reason: string }) =>
  post('/api/org/nodes/{id}/restore', asked, { id: props.id }).then(() => done(props.id))
</script>

<template>
  <div class="stack">
    <StateBlock v-if="refusal && !place" class="card" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!place" :rows="5" />
    <template v-else>
      <section class="card stack">
        <nav v-if="shown.length > 1" :aria-label="t('tree.crumbs')">
          <ol class="crumbs small" data-testid="tree-crumbs">
            <li v-for="step in shown" :key="step.id">
              <span v-if="step.id === id" aria-current="page">{{ step.name }}</span>
              <RouterLink v-else class="link" :to="`/org/tree/${step.id}`">{{ step.name }}</RouterLink>
            </li>
          </ol>
        </nav>
        <h2 class="title" data-testid="tree-name">{{ place.node.name }}</h2>
        <div class="row">
          <span class="tag ink">{{ term('kind', place.node.kind) }}</span>
          <span v-if="!place.ended" class="tag">{{
            t('tree.members', { n: count(place.node.members) })
          }}</span>
          <span v-if="place.node.region" class="tag">{{ place.node.region }}</span>
        </div>
        <dl class="small">
          <dt>{{ t('tree.line') }}</dt>
          <dd>{{ place.node.parentName ?? t('tree.none') }}</dd>
          <dt>{{ t('tree.sectorParent') }}</dt>
          <dd>{{ sector?.name ?? t('tree.none') }}</dd>
        </dl>
        <div v-if="verbs.length" class="row">
          <button
            v-for="it in verbs"
            :key="it"
            type="button"
            class="button slim"
            :class="{ primary: it === 'found' }"
            :data-testid="`node-${it}`"
            @click="verb = it"
          >
            {{ t(`tree.act.${it}`) }}
          </button>
        </div>
        <div v-if="place.ended && place.mayChange" class="row">
          <AskButton
            :label="t('tree.restore.title')"
            testid="node-restore"
            :text="t('tree.restore.line')"
            :ask="t('tree.restore.reason')"
            :run="restore"
          />
        </div>
      </section>
      <EndedRecords v-if="place.ended" :node="place.ended" />
      <NodeHistory :id="id" :version="turn" :may-change="place.mayChange" />
      <PastRoster :id="id" :ended-at="place.ended?.endedAt" />
      <KindSheet
        v-if="verb === 'kind'"
        :id="id"
        :current="place.node.kind"
        :kinds="otherKinds"
        @close="verb = undefined"
        @done="done(id)"
      />
      <NodeSheet v-else-if="verb" :verb="verb" :place="place" @close="verb = undefined" @done="done" />
    </template>
  </div>
</template>

<style scoped>
.crumbs {
  display: flex;
  flex-wrap: wrap;
  gap: 2px 6px;
}
.crumbs li + li::before {
  content: '›';
  margin-right: 6px;
  color: var(--ink-2);
}
.title {
  font-size: 1.375rem;
}
dl {
  display: grid;
  grid-template-columns: max-content minmax(0, 1fr);
  gap: 2px 14px;
}
dt {
  color: var(--ink-2);
}
</style>
