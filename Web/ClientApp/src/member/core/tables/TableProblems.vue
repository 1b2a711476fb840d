<script setup lang="ts">
import type { ProblemGroup, ProblemPlace, TablePreview } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

/** What stops an import, one line for each kind, with the shortest way to mend it. */
const props = defineProps<{ preview: TablePreview; readonly?: boolean }>()
const emit = defineEmits<{
  show: [place: ProblemPlace]
  empty: [places: ProblemPlace[]]
  leaveOut: [places: ProblemPlace[]]
  value: [field: string, text: string]
}>()
const { t, say, count } = useFormat()
const PLACES = 6
/** Fields that a record can do without. */
const SPARE = ['phone', 'joined', 'department', 'seats', 'support']
const sheetOf = (place: ProblemPlace) => props.preview.sheets.find((it) => it.name === place.sheet)
const rowOf = (place: ProblemPlace) => sheetOf(place)?.rows.find((it) => it.line === place.line)
const inRows = (group: ProblemGroup) =>
  group.places.some(rowOf) && !['place-unknown', 'all-doubtful'].includes(group.kind)
const mayEmpty = (group: ProblemGroup) =>
  SPARE.includes(group.field ?? '') ||
  // Only in a roster. Elsewhere a post says who leads a measure, and a 工号 whom a line is about.
  (['post', 'staffNumber'].includes(group.field ?? '') &&
    props.preview.fields.some((it) => it.id === 'joined'))
const mayFill = (group: ProblemGroup) =>
  group.kind === 'column-missing' && ['since', 'area', 'task', 'post', 'deadline'].includes(group.field ?? '')

function name(place: ProblemPlace): string {
  const column = sheetOf(place)?.columns.find((it) => it.field === 'name')?.column
  const sheet = props.preview.sheets.filter((it) => !it.skipped).length > 1 ? place.sheet : ''
  return [sheet, t('tables.line', { n: place.line }), rowOf(place)?.cells[column ?? -1]].join(' ').trim()
}
</script>

<template>
  <li v-for="it in preview.problems" :key="it.kind + it.zh" data-testid="import-problem" :data-kind="it.kind">
    <span class="tag ochre">{{ t('tables.times', { n: count(it.count) }) }}</span>
    <div>
      <p>{{ say(it) }}</p>
      <p v-if="readonly" class="small quiet">
        {{ it.places.slice(0, PLACES).map(name).join(t('tables.comma')) }}
      </p>
      <p v-else-if="inRows(it)" class="row small">
        <button
          v-for="place in it.places.slice(0, PLACES)"
          :key="`${place.sheet}:${place.line}`"
          type="button"
          class="link"
          @click="emit('show', place)"
        >
          {{ name(place) }}
        </button>
        <span v-if="it.count > PLACES" class="quiet">{{
          t('tables.more', { n: count(it.count - PLACES) })
        }}</span>
      </p>
      <label v-else-if="mayFill(it)" class="row small">
        {{ t('tables.fill') }}
        <input
          class="input"
          data-testid="import-fill"
          @change="emit('value', it.field!, ($event.target as HTMLInputElement).value)"
        />
      </label>
      <p v-else-if="/^(headings|column-)/.test(it.kind)" class="small quiet">{{ t('tables.assign') }}</p>
    </div>
    <template v-if="!readonly && inRows(it)">
      <button
        v-if="mayEmpty(it)"
        type="button"
        class="button slim"
        data-testid="import-empty"
        @click="emit('empty', it.places)"
      >
        {{ t('tables.empty') }}
      </button>
      <button
        v-else
        type="button"
        class="button slim"
        data-testid="import-skip"
        @click="emit('leaveOut', it.places)"
      >
        {{ t('tables.skip') }}
      </button>
    </template>
  </li>
</template>

<style scoped src="./lines.css"></style>

<style scoped>
.input {
  width: 12rem;
}
</style>
