<script setup lang="ts">
import { shallowRef, watch } from 'vue'
import type { NamedUnit } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'
import { call } from './call'

/** A unit by its name: one of the hub's where the person picks one, else just what they typed. */
defineProps<{ label: string; hint: string; change: string }>()
const typed = defineModel<string>({ required: true })
const unit = defineModel<NamedUnit | undefined>('unit')
const TYPING_MS = 400
const found = shallowRef<NamedUnit[]>([])
watch(typed, (word, _, overtaken) => {
  const typing = setTimeout(async () => {
    const units = await call<NamedUnit[]>('/api/box/units', { word }).catch(() => [])
    if (word === typed.value) found.value = units
  }, TYPING_MS)
  overtaken(() => clearTimeout(typing))
})
</script>

<template>
  <div v-if="unit" class="field">
    <span>{{ label }}</span>
    <div class="spread">
      <p data-testid="unit-chosen"><span class="quiet">{{ unit.above }}</span> <b>{{ unit.name }}</b></p>
      <button type="button" class="button slim" @click="unit = undefined">{{ change }}</button>
    </div>
  </div>
  <div v-else class="field">
    <Field v-model="typed" :label="label" :hint="hint" limit="FileDisclosure.unitName" testid="unit" />
    <ul>
      <li v-for="it in found" :key="it.id">
        <button type="button" data-testid="unit-option" @click="unit = it">
          <b>{{ it.name }}</b> <span class="quiet small">{{ it.above }}</span>
        </button>
      </li>
    </ul>
  </div>
</template>

<style scoped>
li button {
  width: 100%;
  min-height: 2.75rem;
  border-bottom: 1px solid var(--line);
  text-align: start;
}
</style>
