<script setup lang="ts">
import { watch } from 'vue'
import ElectionDesk from '@/member/elections/ElectionDesk.vue'
import { useWatched } from '@/member/elections/useWatched'
import { get } from '@/shared/api/http'
import { useWords } from '@/shared/i18n'

/** The election desk in the chair's console, if the organisation is holding an election. */
const props = defineProps<{
  gathering: string
  node: string
  /** Changes with every step of a vote. */
  version?: number
  late?: boolean
}>()
async function read() {
  await useWords(['elections'])
  const { elections } = await get('/api/nodes/{id}/elections', { id: props.node })
  const line = elections.find(
    (it) => it.node === props.node && !['confirmed', 'cancelled'].includes(it.stage),
  )
  return { view: line && (await get('/api/elections/{id}', { id: line.id })) }
}
const { data, load } = useWatched(read, () => props.node)
watch(() => props.version, load)
</script>

<template>
  <section v-if="data?.view" class="card stack">
    <h2>{{ $t('elections.one') }}</h2>
    <RouterLink
      v-if="data.view.election.stage === 'nominating'"
      class="link"
      :to="`/elections/${data.view.election.id}`"
      >{{ $t('elections.prepare') }}</RouterLink
    >
    <ElectionDesk v-else :view="data.view" :reload="load" :gathering="gathering" :late="late" />
  </section>
</template>
