<script setup lang="ts">
import type { DutyCell, DutyRow, DutyYear } from '@/shared/api/schema'
import { useWide } from '@/shared/components/useWide'
import { useFormat } from '@/shared/format/useFormat'
import Cell from './Cell.vue'
import { MONTHS } from './cells'

/** Duties × periods. On a phone it is a list with the latest period first, and the others folded below it. */
const props = defineProps<{ year: DutyYear }>()
const emit = defineEmits<{ plan: [row: DutyRow]; explain: [row: DutyRow, cell: DutyCell] }>()
const { t, say, monthOf } = useFormat()
const wide = useWide(1200)
const monthIn = (cell: DutyCell) => Number(cell.first.slice(5, 7))
const begun = (row: DutyRow) => {
  const running = row.cells.findIndex((it) => it.runs)
  return row.cells.slice(0, running < 0 ? undefined : running + 1).reverse()
}
const nameOf = (row: DutyRow, cell: DutyCell) =>
  row.cycle === 'month'
    ? monthOf(monthIn(cell))
    : t(`year.period.${row.cycle}`, { n: Math.ceil(monthIn(cell) / MONTHS[row.cycle]) })
const everyOf = (row: DutyRow) => t(`year.every.${row.id === 'election' ? 'term' : row.cycle}`)
const bind = (row: DutyRow, cell: DutyCell) => ({
  year: props.year,
  row,
  cell,
  onPlan: () => emit('plan', row),
  onExplain: () => emit('explain', row, cell),
})
</script>

<template>
  <div v-if="wide" class="card grid" data-testid="duties">
    <div class="line small quiet" aria-hidden="true">
      <span />
      <span v-for="month in 12" :key="month" class="month">{{ monthOf(month).slice(0, 3) }}</span>
    </div>
    <div v-for="row in year.rows" :key="row.id + row.cycle" class="line">
      <h2>{{ say(row) }} <span class="tiny quiet">{{ everyOf(row) }}</span></h2>
      <Cell
        v-for="cell in row.cells"
        :key="cell.period"
        v-bind="bind(row, cell)"
        :style="{ gridColumn: `${monthIn(cell) + 1} / span ${MONTHS[row.cycle]}` }"
      />
    </div>
  </div>
  <ul v-else class="card list" data-testid="duties">
    <li v-for="row in year.rows" :key="row.id + row.cycle">
      <div v-for="cell in begun(row).slice(0, 1)" :key="cell.period" class="pair">
        <h2>{{ say(row) }} <span class="small quiet">{{ nameOf(row, cell) }}</span></h2>
        <Cell v-bind="bind(row, cell)" />
      </div>
      <details v-if="begun(row).length > 1" class="fold">
        <summary class="small quiet">{{ t('year.earlier') }}</summary>
        <div v-for="cell in begun(row).slice(1)" :key="cell.period" class="pair">
          <span class="small">{{ nameOf(row, cell) }}</span>
          <Cell v-bind="bind(row, cell)" />
        </div>
      </details>
    </li>
  </ul>
</template>

<style scoped>
.grid {
  display: grid;
  gap: 4px;
}
.line {
  display: grid;
  grid-template-columns: 9rem repeat(12, minmax(0, 1fr));
  gap: 4px;
}
.month {
  text-align: center;
}
h2 {
  align-self: center;
  font-size: 0.9375rem;
}
h2 span {
  display: block;
  font-weight: 400;
}
.pair {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 8rem;
  gap: 12px;
  align-items: center;
}
details .pair {
  margin-top: 4px;
}
.fold > summary {
  font-weight: 400;
}
</style>
