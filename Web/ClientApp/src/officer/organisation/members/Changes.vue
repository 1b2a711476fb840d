<script setup lang="ts">
import { computed } from 'vue'
import ChangeList from '@/member/organisation/roll/ChangeList.vue'
import NodePicker from '@/officer/organisation/offices/NodePicker.vue'
import { useDeskNode } from '@/officer/organisation/offices/useDeskNode'
import { get } from '@/shared/api/http'
import StateBlock from '@/shared/components/StateBlock.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import Pending from '@/shared/pages/Pending.vue'
import { useGet } from '@/shared/reading/useGet'
import { usePaged } from '@/shared/reading/usePaged'
import { useReader } from '@/shared/reading/useReader'
import ImportLine from './ImportLine.vue'

/** What waits for the reader's confirmation; for those who keep the roster also its imports and all its changes. */
const { nodes, node } = useDeskNode()
const waiting = useGet('/api/roster/waiting')
const imports = useReader(
  async () => (node.value ? get('/api/nodes/{id}/imports', { id: node.value }) : []),
  { key: () => node.value },
)
const { items, next, refusal, load, more } = usePaged(
  async (_, from) => {
    if (!node.value) return { items: [] }
    const page = await get('/api/nodes/{id}/roster-changes', { id: node.value, offset: Number(from ?? 0) })
    return { items: page.changes, next: page.next?.toString() }
  },
  { key: () => node.value },
)
const mine = computed(() => waiting.data.value)
const others = computed(() => items.value?.filter((it) => !mine.value?.some((one) => one.id === it.id)))
const reload = () => Promise.all([waiting.load(), imports.load(), load()])
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <Pending v-if="!mine" :refusal="waiting.refusal.value" @retry="reload" />
    <template v-else>
      <template v-if="mine.length">
        <h2>{{ $t('members.changes.waiting') }}</h2>
        <ChangeList :changes="mine" @changed="reload" />
      </template>
      <NodePicker v-if="nodes" v-model="node" :nodes="nodes" />
      <Pending v-if="!others" :refusal="refusal" @retry="load" />
      <template v-else-if="others.length">
        <h2>{{ $t('members.changes.all') }}</h2>
        <ChangeList :changes="others" @changed="reload" />
        <button v-if="next" type="button" class="button slim" @click="more">{{ $t('act.more') }}</button>
      </template>
      <StateBlock v-else-if="!mine.length" class="card" :text="$t('members.changes.none')" />
      <template v-if="imports.data.value?.length">
        <h2>{{ $t('members.changes.imports') }}</h2>
        <ul class="card list">
          <li v-for="it in imports.data.value" :key="it.id"><ImportLine :it="it" @done="reload" /></li>
        </ul>
      </template>
    </template>
  </div>
</template>
