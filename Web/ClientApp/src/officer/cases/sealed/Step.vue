<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import UnitPicker from '@/box/cases/UnitPicker.vue'
import type { DeskStep, NamedUnit } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Field from '@/shared/forms/Field.vue'

/** One step of the desk, with its text. */
const props = defineProps<{
  act: NonNullable<DeskStep['act']>
  sheet: string
  send: (step: DeskStep) => Promise<unknown>
}>()
const emit = defineEmits<{ close: [] }>()
const text = ref(props.act === 'sheet' ? props.sheet : '')
const body = ref('')
const unit = shallowRef<NamedUnit>()
const run = () => props.send({ act: props.act, text: text.value, node: unit.value?.id, body: body.value })
</script>

<template>
  <FormSheet
    :title="$t(`sealed.act.${act}`)"
    :confirm="$t(`sealed.act.${act}`)"
    testid="sealed-confirm"
    :run="run"
    @close="emit('close')"
  >
    <UnitPicker
      v-if="act === 'passOn'"
      v-model="body"
      v-model:unit="unit"
      :label="$t('sealed.body')"
      :hint="$t('sealed.bodyLine')"
      :change="$t('sealed.change')"
    />
    <Field
      v-model="text"
      :label="$t(`sealed.text.${act}`)"
      limit="DeskStep.text"
      :rows="6"
      spellcheck="false"
      :optional="['accept', 'end', 'passOn'].includes(act)"
      testid="sealed-text"
    />
    <p class="small quiet">{{ $t(act === 'sheet' ? 'sealed.sheetLine' : 'sealed.toReporter') }}</p>
  </FormSheet>
</template>
