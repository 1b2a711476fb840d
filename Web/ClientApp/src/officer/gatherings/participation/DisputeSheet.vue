<script setup lang="ts">
import { ref } from 'vue'
import { useAppeal } from '@/later/cases/appeals/useAppeal'
import Readership from '@/member/cases/Readership.vue'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { lengthOf } from '@/shared/forms/limits'
import type { OpenCell } from './useChoices'

/** Disputes a cell with the level above. It is an appeal, so it has a time limit and can be withdrawn. */
const props = defineProps<{ cell: OpenCell; title: string; figures: string }>()
const emit = defineEmits<{ close: [] }>()
const { t } = useFormat()
const grounds = ref('')
const { readership, fault, preview, file } = useAppeal(() => ({
  typed: { kind: 'participation', body: props.cell.node, day: `${props.cell.month}-01` },
  subject: t('participation.dispute.subject', { title: props.title }).slice(
    0,
    lengthOf('FileAppeal.subject'),
  ),
  // The figures may be corrected later, so the case keeps those that were disputed.
  text: `${props.figures}\n${grounds.value}`,
}))
void preview()
</script>

<template>
  <FormSheet
    :title="t('participation.dispute.write')"
    :confirm="t('participation.dispute.send')"
    testid="dispute-send"
    :draft="`${cell.node}.${cell.month}`"
    :fault="fault"
    :run="file"
    @close="emit('close')"
  >
    <p class="small">{{ title }}<br />{{ figures }}</p>
    <Field
      v-model="grounds"
      :label="t('participation.dispute.grounds')"
      limit="FileAppeal.text"
      testid="dispute-grounds"
    />
    <Readership v-if="readership" :node-name="readership.nodeName" :officers="readership.officers" />
    <p class="small quiet">{{ t('participation.dispute.then') }}</p>
  </FormSheet>
</template>
