<script setup lang="ts">
import { ref } from 'vue'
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
    <div class="field">
      <label for="target-measure">{{ t('stats.targets.measure') }}</label>
      <select id="target-measure" v-model="measure" class="input" data-testid="target-measure">
        <option v-for="it in targets.measures" :key="it" :value="it">{{ name(it) }}</option>
      </select>
    </div>
    <div class="field">
      <label for="target-goal">{{ t('stats.targets.percent') }}</label>
      <input
        id="target-goal"
        v-model.number="goal"
        class="input"
        type="number"
        required
        min="0.1"
        max="100"
        step="0.1"
        inputmode="decimal"
        data-testid="target-goal"
      />
    </div>
    <div class="field">
      <label for="target-until">{{ t('stats.targets.until') }}</label>
      <input
        id="target-until"
        v-model="until"
        class="input"
        type="date"
        required
        data-testid="target-until"
      />
    </div>
    <div class="field">
      <label for="target-source">{{ t('stats.targets.source') }}</label>
      <textarea
        id="target-source"
        v-model="source"
        class="input"
        rows="2"
        required
        maxlength="200"
        data-testid="target-source"
      />
    </div>
  </FormSheet>
</template>
