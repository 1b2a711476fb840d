<script setup lang="ts">
import { computed } from 'vue'
import type { TablePreview } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import type { Choices } from './useTable'

/** Offers to keep the columns of a roster of which the hub stores nothing. */
const props = defineProps<{ preview: TablePreview; choices: Choices }>()
const emit = defineEmits<{ choose: [choices: Choices] }>()
const { t } = useFormat()
/** Fields that only decide about other values. */
const UNSTORED = [undefined, 'kept', 'remark', 'confirmed', 'step', 'left']
const columns = computed(() =>
  props.preview.sheets
    .filter((it) => !it.skipped && it.columns.some((column) => column.field === 'name'))
    .flatMap((it) => it.columns)
    .filter((it) => it.heading && it.heading !== '序号' && UNSTORED.includes(it.field ?? undefined)),
)
const headings = computed(() => [...new Set(columns.value.map((it) => it.heading))])
const isKept = (heading: string) => columns.value.some((it) => it.heading === heading && it.field === 'kept')

function toggle(heading: string) {
  const others = props.choices.columns.filter((it) => it.heading !== heading || it.field !== 'kept')
  // Taking a choice back lets the column be read as before. One that an export marks as kept is left out.
  const isChosen = others.length < props.choices.columns.length
  const choice = isKept(heading) ? (isChosen ? [] : [{ heading }]) : [{ heading, field: 'kept' }]
  emit('choose', { ...props.choices, columns: [...others, ...choice] })
}
</script>

<template>
  <details v-if="headings.length" class="fold" data-testid="import-keep">
    <summary>{{ [t('tables.roster.keep'), ...headings.filter(isKept)].join(' · ') }}</summary>
    <p class="small quiet">{{ t('tables.roster.keepLine') }}</p>
    <div class="choices">
      <label v-for="it in headings" :key="it" class="choice">
        <input type="checkbox" :checked="isKept(it)" @change="toggle(it)" />
        <span>{{ it }}</span>
      </label>
    </div>
  </details>
</template>
