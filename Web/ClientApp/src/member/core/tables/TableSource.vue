<script setup lang="ts">
import { ref, useId } from 'vue'
import { vFault } from '@/shared/components/faults'
import { useFormat } from '@/shared/format/useFormat'
import { tableOf } from './typed'

/** Where a table comes from: a file that is chosen or dropped, or cells that are pasted. */
const props = defineProps<{
  /** A list of names may be typed as well. */
  names?: boolean
}>()
const emit = defineEmits<{ take: [file: File] }>()
const { t } = useFormat()
const [over, text, field] = [ref(false), ref(''), useId()]

function take(files?: FileList | null) {
  over.value = false
  if (files?.[0]) emit('take', files[0])
}
const read = () =>
  emit('take', new File([props.names ? tableOf(text.value) : text.value], t('tables.pasted')))
</script>

<template>
  <label
    class="drop"
    :class="{ over }"
    @dragover.prevent="over = true"
    @dragleave="over = false"
    @drop.prevent="take($event.dataTransfer?.files)"
  >
    <input
      type="file"
      class="sr-only"
      accept=".xlsx,.xls,.et,.csv,.txt,.xlsm,.xml,.htm,.html"
      data-testid="import-file"
      @change="take(($event.target as HTMLInputElement).files)"
    />
    <span class="button" :class="{ primary: !text }">{{ t('tables.pick') }}</span>
    <span class="small quiet">{{ t('tables.drop') }}</span>
  </label>
  <form class="field" @submit.prevent="read">
    <label :for="field">{{ t(names ? 'tables.type' : 'tables.paste') }}</label>
    <textarea
      :id="field"
      v-model="text"
      v-fault="!text.trim() && t('tables.nothing')"
      class="input"
      rows="3"
      :placeholder="names ? t('tables.example') : undefined"
      data-testid="import-text"
    />
    <button v-if="text" class="button primary" data-testid="import-read">{{ t('tables.read') }}</button>
  </form>
</template>

<style scoped>
.drop {
  display: grid;
  justify-items: center;
  gap: 8px;
  padding: 28px 16px;
  border: 2px dashed var(--edge);
  border-radius: var(--r-m);
  text-align: center;
  cursor: pointer;
}
.drop.over,
.drop:focus-within {
  border-color: var(--indigo);
  background: var(--sunken);
}
form .button {
  justify-self: end;
  margin-top: 8px;
}
</style>
