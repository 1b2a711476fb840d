<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import type { ColumnPreview, ProblemPlace, SheetPreview, TablePreview } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import SheetGrid from './SheetGrid.vue'
import TableDoubts from './TableDoubts.vue'
import TableNotes from './TableNotes.vue'
import TableProblems from './TableProblems.vue'
import type { Choices } from './useTable'

/** How the hub read a file, for every import. Without `choices` it can only be looked at. */
const props = defineProps<{ preview: TablePreview; choices?: Choices }>()
const emit = defineEmits<{ choose: [choices: Choices] }>()
const { t, count } = useFormat()
/** As the hub's `TablePreview.PageSize`. */
const PAGE = 50
const root = ref<HTMLElement>()
const opened = ref<string>()
const sheets = computed(() => props.preview.sheets.filter((it) => it.skipped !== 'empty'))
const sheet = computed<SheetPreview | undefined>(
  () =>
    sheets.value.find((it) => it.name === (opened.value ?? props.preview.problems[0]?.places[0]?.sheet)) ??
    sheets.value.find((it) => !it.skipped) ??
    sheets.value[0],
)
const wrong = computed(() =>
  props.preview.problems.flatMap((it) => it.places).filter((it) => it.sheet === sheet.value?.name),
)
const ofSheet = computed(() => props.choices?.sheets.find((it) => it.sheet === sheet.value?.name))
// Other values answer questions that stand above the preview.
const filled = computed(() =>
  Object.entries(props.choices?.values ?? {}).filter(([id]) =>
    props.preview.fields.some((it) => it.id === id),
  ),
)
const page = computed(() => ofSheet.value?.page ?? 0)
const label = (it: SheetPreview) =>
  `${it.name} · ${it.skipped ? t('tables.unread') : t('tables.lines', { n: count(it.records) })}`

function choose(change: (was: Choices) => Partial<Choices>) {
  opened.value = sheet.value?.name
  emit('choose', { ...props.choices!, ...change(props.choices!) })
}

// A heading means the same in every sheet, unless this sheet has it twice.
function assign(column: ColumnPreview, field?: string) {
  const { name, columns } = sheet.value!
  const choice = (it: ColumnPreview, as?: string) =>
    it.heading && columns.filter((other) => other.heading === it.heading).length === 1
      ? { heading: it.heading, field: as }
      : { sheet: name, column: it.column, field: as }
  const single = props.preview.fields.some((it) => it.id === field && !it.repeats)
  const displaced = columns.filter((it) => single && it.field === field && it.column !== column.column)
  choose((was) => ({
    columns: [...was.columns, ...displaced.map((it) => choice(it)), choice(column, field)],
  }))
}

const correct = (places: ProblemPlace[], text: string) =>
  choose((was) => ({
    cells: [
      ...was.cells,
      ...places.flatMap(({ sheet, line, column }) => (column == null ? [] : [{ sheet, line, column, text }])),
    ],
  }))
const leaveOut = (places: ProblemPlace[]) =>
  choose((was) => ({ lines: [...was.lines, ...places.map(({ sheet, line }) => ({ sheet, line }))] }))
const takeBack = (name: string, line: number) =>
  choose((was) => ({ lines: was.lines.filter((it) => it.sheet !== name || it.line !== line) }))
const setSheet = (change: Partial<Choices['sheets'][number]>) =>
  choose((was) => ({
    sheets: [
      ...was.sheets.filter((it) => it !== ofSheet.value),
      { page: 0, ...ofSheet.value, sheet: sheet.value!.name, ...change },
    ],
  }))

async function show(place: ProblemPlace) {
  opened.value = place.sheet
  await nextTick()
  const cell = place.column == null ? 'input' : `[data-column='${place.column}']`
  root.value?.querySelector<HTMLElement>(`[data-line='${place.line}'] ${cell}`)?.focus()
}
</script>

<template>
  <div ref="root" class="stack" data-testid="import-preview">
    <TableDoubts v-if="!choices" :preview="preview" />
    <div v-if="sheet && sheets.length > 1" class="row">
      <select
        class="input sheets"
        :value="sheet.name"
        :aria-label="t('tables.sheet')"
        data-testid="import-sheet"
        @change="opened = ($event.target as HTMLSelectElement).value"
      >
        <option v-for="it in sheets" :key="it.name" :value="it.name">{{ label(it) }}</option>
      </select>
      <span class="small quiet">{{ t('tables.sheets', { n: sheets.length }) }}</span>
      <button
        v-if="choices && !sheet.skipped"
        type="button"
        class="link small"
        @click="setSheet({ read: false })"
      >
        {{ t('tables.skipSheet') }}
      </button>
    </div>
    <p v-if="choices && sheet?.skipped === 'headings'" class="small">{{ t('tables.assign') }}</p>
    <p v-else-if="choices && sheet?.skipped">
      <button type="button" class="button slim" @click="setSheet({ read: true })">
        {{ t('tables.readSheet') }}
      </button>
    </p>
    <SheetGrid
      v-if="sheet"
      :key="sheet.name"
      :sheet="sheet"
      :fields="preview.fields"
      :wrong="wrong"
      :readonly="!choices"
      @column="assign"
      @cell="(line, column, text) => correct([{ sheet: sheet!.name, line, column }], text)"
      @line="(line) => leaveOut([{ sheet: sheet!.name, line }])"
    />
    <p v-if="choices && sheet && sheet.records > PAGE" class="row small">
      <span class="quiet">{{
        t('tables.page', { n: page + 1, of: count(Math.ceil(sheet.records / PAGE)) })
      }}</span>
      <button type="button" class="link" :disabled="!page" @click="setSheet({ page: page - 1 })">
        {{ t('tables.earlier') }}
      </button>
      <button
        type="button"
        class="link"
        :disabled="(page + 1) * PAGE >= sheet.records"
        @click="setSheet({ page: page + 1 })"
      >
        {{ t('tables.later') }}
      </button>
    </p>
    <ul>
      <TableProblems
        :preview="preview"
        :readonly="!choices"
        @show="show"
        @empty="correct($event, '')"
        @leave-out="leaveOut"
        @value="(field, text) => choose((was) => ({ values: { ...was.values, [field]: text } }))"
      />
      <li v-for="[field, text] in filled" :key="field">
        <span class="tag">{{ t('tables.assumes') }}</span>
        <label class="row">
          {{ t('tables.fill') }}
          <input
            class="input sheets"
            :value="text"
            @change="
              choose((was) => ({
                values: { ...was.values, [field]: ($event.target as HTMLInputElement).value },
              }))
            "
          />
        </label>
      </li>
      <TableNotes :preview="preview" :readonly="!choices" @sheet="opened = $event" @line="takeBack" />
    </ul>
  </div>
</template>

<style scoped src="./lines.css"></style>

<style scoped>
.sheets {
  width: auto;
  max-width: 100%;
}
</style>
