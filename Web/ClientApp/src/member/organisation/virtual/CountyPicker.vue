<script setup lang="ts">
import { ref, watch } from 'vue'
import { useReader } from '@/shared/reading/useReader'
import { readCounties, type County } from './api'
import { useFormat } from '@/shared/format/useFormat'

/** The committee in charge: guessed from the network where the hub can, corrected by whoever knows better. */
const county = defineModel<string>({ required: true })
const props = defineProps<{ guess?: boolean }>()
const { t } = useFormat()
const word = ref('')
const list = ref<County[]>([])
const suggested = ref<County>()

const { data } = useReader(() => readCounties(word.value.trim() || undefined), { typed: word })
watch(data, (answer) => {
  if (!answer) return
  if (props.guess && answer.suggested && !suggested.value && !county.value) {
    suggested.value = answer.suggested
    county.value = answer.suggested.node
  }
  const chosen = list.value.find((it) => it.node === county.value) ?? suggested.value
  list.value =
    chosen && !answer.counties.some((it) => it.node === chosen.node)
      ? [chosen, ...answer.counties]
      : answer.counties
})
</script>

<template>
  <div class="field">
    <label for="county">{{ t('virtual.county') }}</label>
    <input
      v-model="word"
      class="input"
      type="search"
      :placeholder="t('virtual.countySearch')"
      :aria-label="t('virtual.countySearch')"
    />
    <select id="county" v-model="county" class="input" data-testid="virtual-county">
      <option value="">{{ t('virtual.countyNone') }}</option>
      <option v-for="it in list" :key="it.node" :value="it.node">
        {{ it.above ? `${it.above} › ${it.name}` : it.name }}
      </option>
    </select>
    <p v-if="suggested && county === suggested.node" class="small quiet">{{ t('virtual.countyGuess') }}</p>
  </div>
</template>
