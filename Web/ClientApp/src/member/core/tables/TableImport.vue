<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import type { TablePreview as Preview } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useForm } from '@/shared/forms/useForm'
import TableDoubts from './TableDoubts.vue'
import TablePreview from './TablePreview.vue'
import TableSource from './TableSource.vue'
import type { Table } from './useTable'

/** The steps of every import: take a table, look at how it was read, and write it. */
const props = defineProps<{
  table: Table<unknown>
  preview?: Preview
  /** What was read, in a few words. */
  title: string
  /** The word on the button that writes it. */
  confirm: string
  /** A list of names may be typed. */
  names?: boolean
  write: () => Promise<unknown>
}>()
const { t, count } = useFormat()
const insisted = ref(false)
const problems = computed(() => props.preview?.problems.reduce((sum, it) => sum + it.count, 0) ?? 0)
const { busy, refusal, submit } = useForm(async () => {
  // The tap on the button may have ended the correction of a cell.
  await props.table.settled()
  await nextTick()
  insisted.value = problems.value > 0
  if (!insisted.value && !props.table.refusal.value) await props.write()
})

function change(step: Promise<void>) {
  insisted.value = false
  refusal.value = undefined
  return step
}
</script>

<template>
  <div class="stack">
    <template v-if="!table.file.value || (!preview && table.refusal.value)">
      <RefusalNote :refusal="table.refusal.value" />
      <TableSource :names="names" @take="change(table.take($event))" />
    </template>
    <p v-else-if="!preview" role="status">{{ t('tables.reading', { name: table.file.value.name }) }}</p>
    <template v-else>
      <div role="status" :data-testid="problems ? 'import-problems' : 'import-clean'">
        <h2>{{ title }}</h2>
        <p class="quiet">
          {{ table.file.value.name }} ·
          {{ problems ? t('tables.problems', { n: count(problems) }) : t('tables.clean') }}
        </p>
      </div>
      <TableDoubts :preview="preview" :choices="table.choices.value" @choose="change(table.choose($event))" />
      <slot name="above" />
      <TablePreview
        :preview="preview"
        :choices="table.choices.value"
        :aria-busy="table.busy.value"
        @choose="change(table.choose($event))"
      />
      <RefusalNote :refusal="refusal ?? table.refusal.value" />
      <p v-if="insisted" class="fault" role="alert">{{ t('tables.mendFirst', { n: count(problems) }) }}</p>
      <div class="spread">
        <button
          type="button"
          class="button"
          :disabled="busy"
          data-testid="import-reset"
          @click="change(table.take())"
        >
          {{ t('tables.again') }}
        </button>
        <button
          type="button"
          class="button primary"
          :aria-busy="busy"
          data-testid="import-confirm"
          @click="submit"
        >
          {{ confirm }}
        </button>
      </div>
    </template>
    <slot />
  </div>
</template>
