<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import ItemOutcomes from '@/member/gatherings/minutes/ItemOutcomes.vue'
import type { MinutesItem } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { randomId } from '@/shared/live/ids'
import { itemsOf, speechesOf, type Fields } from './fields'
import FieldText from './FieldText.vue'
import RecordItem from './RecordItem.vue'

/** A meeting's record as it is written, whether the meeting runs, is over, or is only being entered. */
const props = defineProps<{
  fields: Fields
  /** Absent where the hub does not know who chaired, so that it is typed. */
  chair?: string
  /** The meeting's own items, for their decisions and votes. */
  own?: MinutesItem[]
  /** It comes from a table of past meetings. */
  fromTable?: boolean
}>()
const { t } = useFormat()
const root = ref<HTMLElement>()
const added = ref<string[]>([])
const isAdded = (item: string) => item.startsWith('a-')
const ownOf = (item: string) => props.own?.find((it) => `${it.number}` === item)
/** An added item that was emptied is gone the next time. */
const shown = new Set<string>()
const items = computed(() => {
  const { fields } = props
  const all = itemsOf(fields).filter((item) => {
    const speaks = speechesOf(fields, item).some((id) => fields.textOf(`speech/${item}/${id}`))
    if (!isAdded(item) || speaks || fields.textOf(`title/${item}`) || fields.textOf(`text/${item}`))
      shown.add(item)
    return shown.has(item)
  })
  return [...new Set([...all.filter((it) => !isAdded(it)), ...all, ...added.value])]
})

async function add() {
  const item = `a-${randomId()}`
  added.value.push(item)
  await nextTick()
  root.value?.querySelector<HTMLElement>(`[data-field="title/${item}"]`)?.focus()
}
</script>

<template>
  <div ref="root" class="record">
    <dl>
      <dt>{{ t('minutes.time') }}</dt>
      <dd class="plain"><slot name="time" /></dd>
      <dt>{{ t('minutes.place') }}</dt>
      <dd><FieldText :fields="fields" name="place" :label="t('minutes.record.place')" /></dd>
      <dt>{{ t('minutes.chair') }}</dt>
      <dd v-if="chair" class="plain">{{ chair }}</dd>
      <dd v-else><FieldText :fields="fields" name="chair" :label="t('minutes.record.chair')" /></dd>
      <dt>{{ t('minutes.recorder') }}</dt>
      <dd><FieldText :fields="fields" name="recorder" :label="t('minutes.record.recorder')" /></dd>
      <template v-if="fields.keys().includes('lecturer')">
        <dt>{{ t('minutes.lecturer') }}</dt>
        <dd class="whole"><FieldText :fields="fields" name="lecturer" :label="t('minutes.lecturer')" /></dd>
      </template>
      <dt>{{ t('minutes.people.member') }}</dt>
      <dd class="plain"><slot name="attendance" /></dd>
    </dl>
    <RecordItem v-if="ownOf('0') || speechesOf(fields, '0').length" :fields="fields" item="0" :number="0">
      <ItemOutcomes :item="ownOf('0')" :from-table="fromTable" computed />
    </RecordItem>
    <RecordItem v-for="(item, index) in items" :key="item" :fields="fields" :item="item" :number="index + 1">
      <ItemOutcomes :item="ownOf(item)" :from-table="fromTable" computed />
    </RecordItem>
    <p>
      <button type="button" class="button soft slim" data-testid="record-add-item" @click="add">
        {{ t('minutes.record.addItem') }}
      </button>
    </p>
    <slot />
  </div>
</template>

<style scoped>
.record {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 16px;
}
dl {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  border: solid var(--line);
  border-width: 1px 0 0 1px;
}
dt,
dd {
  border: solid var(--line);
  border-width: 0 1px 1px 0;
}
dt,
.plain {
  padding: 9px;
}
dt {
  color: var(--ink-2);
}
@media (min-width: 1200px) {
  dl {
    grid-template-columns: auto minmax(0, 3fr) auto minmax(0, 2fr);
  }
  .whole,
  dd:last-child {
    grid-column: 2 / -1;
  }
}
</style>
