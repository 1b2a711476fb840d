<script setup lang="ts">
import { onMounted, ref, shallowRef } from 'vue'
import { refusalOf } from '@/shared/api/refusal'
import { readPeople, type Cell, type People } from './api'
import type { Refusal } from '@/shared/api/wire'
import Loading from '@/shared/components/Loading.vue'
import Sheet from '@/shared/components/Sheet.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'

const props = defineProps<{ node: string; cell: Cell }>()
const emit = defineEmits<{ close: [] }>()
const { t, term, count } = useFormat()
const people = shallowRef<People['people']>()
const next = ref<string>()
const refusal = ref<Refusal>()

async function load() {
  try {
    const page = await readPeople(props.node, props.cell.category, props.cell.relation, next.value)
    people.value = [...(people.value ?? []), ...page.people]
    next.value = page.next
    refusal.value = undefined
  } catch (error) {
    refusal.value = refusalOf(error)
  }
}
onMounted(load)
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
        <span :class="{ quiet: !it.name }">{{ it.name || t('common.withheld') }}</span
        ><span class="small quiet">{{ it.nodeName }}</span>
      </li>
    </ul>
    <button v-if="next" type="button" class="button slim" @click="load">{{ t('act.more') }}</button>
    <button type="button" class="button wide" data-testid="stats-names-close" @click="emit('close')">
      {{ t('act.close') }}
    </button>
  </Sheet>
</template>
