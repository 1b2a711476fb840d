<script setup lang="ts">
import type { NodePaper } from '@/shared/api/schema'
import { toField } from '@/shared/format/time'
import Field from '@/shared/forms/Field.vue'
import { serverNow } from '@/shared/live/clock'

/** The date and number of the document that approves a move, merge or dissolution. */
const paper = defineModel<NodePaper>({ required: true })
const today = toField(serverNow()).slice(0, 10)

function set(field: keyof NodePaper, event: Event) {
  paper.value = { ...paper.value, [field]: (event.target as HTMLInputElement).value || undefined }
}
</script>

<template>
  <Field
    :model-value="paper.day"
    :label="$t('tree.paper.day')"
    optional
    type="date"
    :max="today"
    testid="paper-day"
    @input="set('day', $event)"
  />
  <Field
    :model-value="paper.number"
    :label="$t('tree.paper.number')"
    limit="NodePaper.number"
    optional
    :placeholder="$t('tree.paper.numberHint')"
    testid="paper-number"
    @input="set('number', $event)"
  />
</template>
