<script setup lang="ts">
import { get } from '@/shared/api/http'
import { readGathering } from '@/shared/api/gatherings'
import { useReader } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'

/** What the hub has already: the meeting's papers, and the study items of its agenda and of this week. */
const props = defineProps<{ gathering: string; disabled: boolean }>()
const emit = defineEmits<{ choose: [source: { paper?: string; item?: string }] }>()
const session = useSession()

const { data: papers } = useReader(
  async () => {
    const all = (await get('/api/gatherings/{id}/papers', { id: props.gathering })).papers
    // The latest version of each comes first.
    const latest = all.filter((it) => it === all.find((other) => other.paper === it.paper))
    return new Map(latest.map((it) => [it.media, it.name]))
  },
  { key: () => props.gathering },
)
const { data: items } = useReader(
  async () => {
    const titles = new Map<string, string>()
    if (!session.has('study')) return titles
    const [brief, week] = await Promise.all([readGathering(props.gathering), get('/api/study')])
    for (const it of brief.proceedings?.agenda ?? []) if (it.study) titles.set(it.study, it.title)
    for (const it of week.items) if (it.title) titles.set(it.id, it.title)
    return titles
  },
  { key: () => props.gathering },
)

function choose(kind: 'paper' | 'item', select: HTMLSelectElement) {
  emit('choose', { [kind]: select.value })
  select.value = ''
}
</script>

<template>
  <template v-for="(names, kind) in { paper: papers, item: items }" :key="kind">
    <select
      v-if="names?.size"
      class="input"
      :disabled="disabled"
      :aria-label="$t(`stage.from.${kind}`)"
      :data-testid="`deck-from-${kind}`"
      @change="choose(kind, $event.target as HTMLSelectElement)"
    >
      <option value="">{{ $t(`stage.from.${kind}`) }}</option>
      <option v-for="[id, name] in names" :key="id" :value="id">{{ name }}</option>
    </select>
  </template>
</template>
