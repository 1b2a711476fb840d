<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import Pager from './Pager.vue'

/** Columns of words, then columns of numbers, fifty rows a page. Columns are named by their keys in `funds.columns`. */
const props = withDefaults(
  defineProps<{ words: string[]; numbers?: string[]; depths?: number[]; rows: (string | number)[][] }>(),
  { numbers: () => [], depths: () => [] },
)
const columns = computed(() => [...props.words, ...props.numbers])
const SIZE = 50
const page = ref(0)
watch(
  () => props.rows.length,
  () => (page.value = 0),
)
</script>

<template>
  <div class="stack">
    <div class="wide" tabindex="0">
      <table class="small" :class="{ stacked: columns.length > 4 }">
        <thead>
          <tr>
            <th v-for="(it, at) in columns" :key="it" scope="col" :class="{ number: at >= words.length }">
              {{ $t(`funds.columns.${it}`) }}
            </th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(row, index) in rows.slice(page * SIZE, (page + 1) * SIZE)" :key="index">
            <td
              v-for="(cell, at) in row"
              :key="at"
              :style="at ? undefined : { paddingLeft: `${depths[page * SIZE + index] ?? 0}ch` }"
              :data-label="$t(`funds.columns.${columns[at]}`)"
              :class="{ number: at >= words.length }"
            >
              {{ cell }}
            </td>
          </tr>
        </tbody>
      </table>
    </div>
    <Pager v-model="page" :more="rows.length > (page + 1) * SIZE" />
  </div>
</template>

<style scoped src="@/shared/pages/table.css"></style>

<style scoped>
th {
  word-break: keep-all;
}

/* A phone has no room for many columns: each row becomes a block, and each cell names its column. */
@media (max-width: 599px) {
  .stacked thead,
  .stacked td:empty {
    display: none;
  }
  .stacked tr {
    display: block;
    padding-block: 8px;
  }
  .stacked tr + tr {
    border-top: 1px solid var(--line);
  }
  .stacked td {
    display: flex;
    justify-content: space-between;
    gap: 12px;
    padding: 0;
    border: 0;
  }
  .stacked td::before {
    content: attr(data-label);
    flex: none;
    color: var(--ink-2);
  }
}
</style>
