<script setup lang="ts">
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { readDeskNodes } from '@/member/organisation/rights/api'
import NodePicker from '@/officer/organisation/offices/NodePicker.vue'
import { useNodeNotices } from '@/shared/live/useNodeNotices'
import { get } from '@/shared/api/http'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useReader } from '@/shared/reading/useReader'
import Exclusions from './Exclusions.vue'
import Phones from './Phones.vue'
import PolicyCard from './PolicyCard.vue'

/** What an organisation and the level above settle before a meeting votes. */
const route = useRoute()
const router = useRouter()
const desk = useReader(readDeskNodes)
const node = computed({
  get: () => String(route.query.node ?? desk.data.value?.[0]?.id ?? ''),
  set: (id) => void router.replace({ query: { node: id } }),
})
const { data, refusal, load } = useReader(
  async () => {
    const id = node.value
    return id ? { id, view: await get('/api/nodes/{id}/voting', { id }) } : undefined
  },
  { key: () => node.value },
)
// Choosing an organisation adds those below it to the list.
const nodes = computed(() => {
  const known = [...(desk.data.value ?? []), ...(data.value?.view.nodes ?? [])]
  return [...new Map(known.map((it) => [it.id, it])).values()].filter((it) => it.kind !== 'group')
})
useNodeNotices(() => (node.value ? [node.value] : []), ['offices'], load)
</script>

<template>
  <div class="page with-side">
    <div class="stack">
      <PageTitle />
      <StateBlock v-if="desk.refusal.value" :refusal="desk.refusal.value" retry @retry="desk.load" />
      <Loading v-else-if="!desk.data.value" />
      <NodePicker v-else v-model="node" :nodes="nodes" />
      <template v-if="data?.id === node">
        <Phones :node="node" :view="data.view" :reload="load" />
        <Exclusions :node="node" :view="data.view" :reload="load" />
      </template>
      <StateBlock v-else-if="refusal" :refusal="refusal" retry @retry="load" />
    </div>
    <div class="stack"><PolicyCard /></div>
  </div>
</template>
