<script setup lang="ts" generic="Name extends string">
import Field from '@/shared/forms/Field.vue'

/** A row of whole numbers, with the server's objection under it. */
defineProps<{ legend: string; names: readonly Name[]; testid: string; candidate?: boolean; fault?: string }>()
const model = defineModel<Partial<Record<Name, number>>>({ required: true })

function set(name: Name, event: Event) {
  const typed = (event.target as HTMLInputElement).valueAsNumber
  model.value = { ...model.value, [name]: Number.isNaN(typed) ? undefined : typed }
}
</script>

<template>
  <fieldset>
    <legend class="legend">{{ legend }}</legend>
    <div class="numbers">
      <Field
        v-for="it in names"
        :key="it"
        :model-value="model[it]"
        :label="$t(`votes.${candidate && it === 'noes' ? 'against' : it}`)"
        type="number"
        inputmode="numeric"
        min="0"
        :aria-invalid="!!fault"
        :testid="`${testid}-${it}`"
        @input="set(it, $event)"
      />
    </div>
    <p v-if="fault" class="fault small" role="alert">{{ fault }}</p>
  </fieldset>
</template>

<style scoped>
.numbers {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(4.25rem, 1fr));
  align-items: start;
  gap: 8px;
}
.field > :deep(span) {
  font-weight: 400;
}
:deep(.input) {
  padding-inline: 8px;
}
</style>
