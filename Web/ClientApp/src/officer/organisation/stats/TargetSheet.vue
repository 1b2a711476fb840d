<script setup lang="ts">
import { ref } from 'vue'
import Field from '@/shared/forms/Field.vue'
import { setTarget, type Targets } from './coverage'
import type { Definition } from './api'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Sets a target: a measure, how much, until when, on what. */
const props = defineProps<{ targets: Targets; definitions: Definition[] }>()
const emit = defineEmits<{ close: []; done: [] }>()
const { t, say } = useFormat()
const measure = ref(props.targets.measures[0] ?? '')
const goal = ref(90)
const until = ref('')
const source = ref('')
const name = (id: string) => {
  const found = props.definitions.find((it) => it.id === id)
  return found ? say(found) : id
}

async function submit() {
  await setTarget(props.targets.node, {
    measure: measure.value,
    goal: Math.round(goal.value * 10),
    until: until.value,
    source: source.value.trim(),
  })
  emit('done')
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t('stats.targets.set')"
    :confirm="t('stats.targets.set')"
    testid="target-confirm"
    foot="wide"
    :draft="targets.node"
    :run="submit"
    @close="emit('close')"
  >
    <Field v-model="measure" :label="t('stats.targets.measure')" optional testid="target-measure">
      <option v-for="it in targets.measures" :key="it" :value="it">{{ name(it) }}</option>
    </Field>
    <Field
      v-model="goal"
      :label="t('stats.targets.percent')"
      type="number"
      min="0.1"
      max="100"
      step="0.1"
      inputmode="decimal"
      testid="target-goal"
    />
    <Field v-model="until" :label="t('stats.targets.until')" type="date" testid="target-until" />
    <Field
      v-model="source"
      :label="t('stats.targets.source')"
      limit="SetTarget.source"
      :rows="2"
      testid="target-source"
    />
  </FormSheet>
</template>
