<script setup lang="ts">
import { usePaged } from '@/shared/reading/usePaged'
import { readPeople, type Cell } from './api'
import Loading from '@/shared/components/Loading.vue'
import Sheet from '@/shared/components/Sheet.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { nameOf } from '@/shared/pages/people'

const props = defineProps<{ node: string; cell: Cell }>()
const emit = defineEmits<{ close: [] }>()
const { t, term, count } = useFormat()

const {
  items: people,
  next,
  refusal,
  load,
  more,
} = usePaged(
  async (_, from) => {
    const page = await readPeople(props.node, props.cell.category, props.cell.relation, from)
    return { items: page.people, next: page.next }
  },
  { key: () => [props.node, props.cell.category, props.cell.relation] },
)
</script>

<template>
  <Sheet
    :title="`${term('category', cell.category)} · ${term('relation', cell.relation)} · ${count(cell.subtree)}`"
    @close="emit('close')"
  >
    <p class="small quiet">{{ t('stats.lookNoted') }}</p>
    <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!people" :rows="4" />
    <StateBlock v-else-if="!people.length" :text="t('stats.nobody')" />
    <ul v-if="people?.length" class="list" data-testid="stats-names">
      <li v-for="(it, at) in people" :key="it.member || at" class="spread">
        <span :class="{ quiet: !it.name }">{{ nameOf(it) || t('common.withheld') }}</span
        ><span class="small quiet">{{ it.nodeName }}</span>
      </li>
    </ul>
    <button v-if="next" type="button" class="button slim" @click="more">{{ t('act.more') }}</button>
    <button type="button" class="button wide" data-testid="stats-names-close" @click="emit('close')">
      {{ t('act.close') }}
    </button>
  </Sheet>
</template>
