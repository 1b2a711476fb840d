<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { vFault } from '@/shared/components/faults'
import Counter from '@/shared/forms/Counter.vue'
import { excess } from '@/shared/forms/limits'
import FieldConflict from './FieldConflict.vue'
import type { Fields } from './fields'

/** A text of the record that is edited where it stands, and grows with what is typed. */
const props = defineProps<{
  fields: Fields
  name: string
  label: string
  hint?: string
  lines?: boolean
  testid?: string
}>()
/** Of a place, a name or a title, which share `EditRecord.text` with longer texts. */
const MAX_LINE = 100
const limit = computed(() => (props.lines ? 'EditRecord.text' : MAX_LINE))
const stored = () => props.fields.textOf(props.name)
const shown = ref(stored())

// The hub trims what it stores, which must not take away the space or line that was just typed.
watch(stored, (text) => text !== shown.value.trim() && (shown.value = text))

function type(event: Event) {
  shown.value = (event.target as HTMLTextAreaElement).value
  props.fields.type(props.name, shown.value)
}

function enter(event: KeyboardEvent) {
  if (!props.lines && !event.isComposing) event.preventDefault()
}
</script>

<template>
  <div class="field field-text">
    <div class="grows" :data-text="shown || (hint ?? label)">
      <textarea
        v-fault="excess(shown, limit) > 0 && 'too long'"
        rows="1"
        data-name="EditRecord.text"
        :value="shown"
        :aria-label="label"
        :placeholder="hint ?? label"
        :data-testid="testid ?? `record-${name.split('/')[0]}`"
        :data-field="name"
        @input="type"
        @keydown.enter="enter"
        @blur="fields.save?.()"
      />
    </div>
    <Counter :text="shown" :limit="limit" />
    <FieldConflict :fields="fields" :name="name" />
  </div>
</template>

<style scoped>
.field-text {
  min-width: 0;
}
.grows {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
}
.grows::after {
  content: attr(data-text) ' ';
  visibility: hidden;
}
textarea,
.grows::after {
  grid-area: 1 / 1;
  min-height: 2.75rem;
  padding: 8px;
  border: 1px solid transparent;
  font: inherit;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
textarea {
  width: 100%;
  overflow: hidden;
  resize: none;
  background: none;
  border-radius: var(--r-s);
  color: inherit;
}
textarea::placeholder {
  color: var(--ink-2);
  font-weight: normal;
}
textarea:hover,
textarea:focus {
  border-color: var(--edge);
}
</style>
