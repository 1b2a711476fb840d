<script setup lang="ts">
import { computed, ref } from 'vue'
import type { ParticipationLive } from '@/shared/api/schema'
import Icon from '@/shared/components/Icon.vue'
import { useFormat } from '@/shared/format/useFormat'
import MonthCell from './MonthCell.vue'
import { numberOf } from './months'
import NowCell from './NowCell.vue'
import { cellOf, type Line } from './rows'
import type { OpenCell } from './useChoices'

/** Organisations by months, in the tree's order. It cannot be sorted: it is no ranking. */
const props = defineProps<{
  lines: Line[]
  months: string[]
  /** The months after it stay empty. */
  running: string
  /** The month of the top line. */
  chosen?: string
  live: ReadonlyMap<string, ParticipationLive>
}>()
const emit = defineEmits<{ toggle: [line: Line]; open: [cell: OpenCell]; choose: [month: string] }>()
const STEPS: Record<string, [down: number, right: number]> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
}
const { t, count, monthOf, locale } = useFormat()
const begun = computed(() => props.months.filter((it) => it <= props.running))
// Worked out once for each read, so that a live event draws no cell again.
const cells = computed(() => props.lines.map(({ row }) => begun.value.map((it) => cellOf(row, it))))
const shortName = (month: string) =>
  locale.value === 'en' ? monthOf(numberOf(month)).slice(0, 3) : `${numberOf(month)} 月`

const figuresOf = ({ row, parent }: Line) =>
  parent ? props.live.get(parent)?.children.find((it) => it.node === row.id) : props.live.get(row.id)?.own

/** The cells are one stop for the tab key, and the arrow keys move among them. */
const focused = ref<[line: number, month: number]>([0, 0])
const stop = computed(() => [
  Math.min(focused.value[0], props.lines.length - 1),
  Math.min(focused.value[1], begun.value.length - 1),
])
function move(event: KeyboardEvent): void {
  const [step, cell] = [STEPS[event.key], event.target as HTMLElement]
  if (!step || !cell.dataset.at) return
  event.preventDefault()
  const next = `${stop.value[0]! + step[0]} ${stop.value[1]! + step[1]}`
  cell.closest('tbody')!.querySelector<HTMLElement>(`[data-at="${next}"]`)?.focus()
}
</script>

<template>
  <table :class="{ year: months.length > 1 }" data-testid="participation-table">
    <caption class="sr-only">
      {{ t('participation.caption') }}
    </caption>
    <thead>
      <tr>
        <th scope="col" class="name">{{ t('participation.organisation') }}</th>
        <th scope="col" class="now">{{ t('participation.now') }}</th>
        <th v-for="month in months" :key="month" scope="col" class="month">
          <button
            v-if="months.length > 1 && month <= running"
            type="button"
            :aria-pressed="month === chosen"
            data-testid="participation-month"
            @click="emit('choose', month)"
          >
            {{ shortName(month) }}
          </button>
          <span v-else>{{ shortName(month) }}</span>
        </th>
      </tr>
    </thead>
    <tbody @keydown="move">
      <tr
        v-for="(line, down) in lines"
        :key="line.row.id"
        :class="{ sum: !line.depth || line.isUnfolded }"
        data-testid="participation-row"
      >
        <th scope="row" :style="{ paddingLeft: `${Math.min(Math.max(line.depth - 1, 0), 4) * 12}px` }">
          <button
            v-if="line.isUnfolded !== undefined"
            type="button"
            class="toggle"
            :aria-expanded="line.isUnfolded"
            data-testid="participation-fold"
            @click="emit('toggle', line)"
          >
            <Icon name="chevron" />{{ line.row.name }}
          </button>
          <div :class="{ inset: line.depth }">
            <template v-if="line.isUnfolded === undefined">{{ line.row.name }}</template>
            <p v-if="line.row.endedAt" class="tiny quiet">{{ t('participation.ended') }}</p>
            <p v-if="line.depth && line.row.kind === 'virtual'" class="tiny quiet">
              {{ t('participation.virtual') }}
            </p>
            <p v-if="line.row.more && line.row.below && line.isUnfolded !== false" class="tiny quiet">
              {{ t('participation.moreInWorkbook', { n: count(line.row.more) }) }}
            </p>
          </div>
        </th>
        <td class="now">
          <NowCell
            v-if="figuresOf(line)"
            :figures="figuresOf(line)!"
            :kind="line.row.kind"
            :is-top="!line.depth"
          />
        </td>
        <td v-for="(cell, right) in cells[down]" :key="right">
          <MonthCell
            :cell="cell"
            :tabindex="down === stop[0] && right === stop[1] ? 0 : -1"
            :data-at="`${down} ${right}`"
            @focus="focused = [down, right]"
            @click="emit('open', { node: line.row.id, month: begun[right]! })"
          />
        </td>
        <td v-if="begun.length < months.length" :colspan="months.length - begun.length" />
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
table {
  width: 100%;
  border-collapse: collapse;
  table-layout: fixed;
}
th,
td {
  padding: 0;
  font-weight: 400;
  text-align: left;
}
tbody :is(th, td) {
  border-top: 1px solid var(--line);
}
tbody th {
  padding-right: 6px;
  font-size: 0.9375rem;
  line-height: 1.35;
}
thead th {
  position: sticky;
  top: var(--top-edge);
  z-index: 1;
  height: 2.25rem;
  background: var(--surface);
  color: var(--ink-2);
  font-size: 0.8125rem;
  white-space: nowrap;
}
.month > * {
  padding: 6px 4px;
}
.month > [aria-pressed='true'] {
  color: var(--ink);
  font-weight: 600;
  box-shadow: inset 0 -2px var(--ink);
}
.now {
  width: 5.5rem;
  padding-right: 4px;
}
td.now {
  font-size: 0.9375rem;
  line-height: 1.35;
}
.month {
  width: 4.25rem;
}
.year .month {
  width: auto;
}
.year .name {
  width: 172px;
}
.year .now {
  width: 84px;
}
.sum > :not(.now) {
  font-weight: 600;
}
.toggle {
  display: flex;
  align-items: center;
  min-height: 2.25rem;
  padding: 0;
  text-align: left;
}
.toggle svg {
  width: 12px;
  height: 12px;
  margin-right: 4px;
}
.toggle[aria-expanded='true'] svg {
  transform: rotate(90deg);
}
.inset {
  padding-left: 16px;
}
.tiny {
  font-weight: 400;
}
/* The sticky heading must not cover the cell that the arrow keys reach. */
td > button {
  scroll-margin-top: 2.5rem;
}
</style>
