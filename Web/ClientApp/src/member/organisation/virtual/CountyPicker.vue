<script setup lang="ts">
import { onMounted, ref, watch } from 'vue'
import { readCounties, type County } from './api'
import { useFormat } from '@/shared/format/useFormat'

/** The committee in charge: guessed from the network where the hub can, corrected by whoever knows better. */
const county = defineModel<string>({ required: true })
const props = defineProps<{ guess?: boolean }>()
const { t } = useFormat()
const word = ref('')
const list = ref<County[]>([])
const suggested = ref<County>()
let waiting: ReturnType<typeof setTimeout> | undefined

async function load() {
  const answer = await readCounties(word.value.trim() || undefined).catch(() => undefined)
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
}
onMounted(load)
watch(word, () => {
  clearTimeout(waiting)
  waiting = setTimeout(() => void load(), 250)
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
