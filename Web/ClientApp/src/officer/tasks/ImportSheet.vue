<script setup lang="ts">
import { shallowRef } from 'vue'
import { link, post } from '@/shared/api/http'
import type { TaskImport } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Takes measures from a workbook: all of them, or none and what is wrong in which line. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ close: []; changed: [] }>()
const { t, say } = useFormat()
const file = shallowRef<File>()
const result = shallowRef<TaskImport>()

function choose(event: Event) {
  file.value = (event.target as HTMLInputElement).files?.[0]
  result.value = undefined
}
async function send(requestId: string) {
  result.value = await post('/api/task-books/{id}/import', file.value!, { id: props.id, requestId })
  emit('changed')
  if (result.value.added && !result.value.known) emit('close')
}
</script>

<template>
  <FormSheet
    :title="t('tasks.import')"
    :confirm="t('tasks.issue')"
    :cancel="t('act.close')"
    testid="import-confirm"
    :run="send"
    @close="emit('close')"
  >
    <p class="quiet">{{ t('tasks.importLine') }}</p>
    <a class="link" :href="link('/api/task-books/template.xlsx')" download>{{ t('tasks.template') }}</a>
    <label class="field"
      ><span>{{ t('tasks.file') }}</span
      ><input type="file" accept=".xlsx,.csv" required data-testid="import-file" @change="choose"
    /></label>
    <div v-if="result" role="status" data-testid="import-result">
      <p>
        {{
          t(result.problems.length ? 'tasks.refused' : 'tasks.imported', {
            n: result.added,
            known: result.known,
          })
        }}
      </p>
      <ul class="list small">
        <li v-for="it in result.problems" :key="it.line">
          {{ t('tasks.line', { n: it.line }) }} {{ say(it) }}
        </li>
      </ul>
    </div>
  </FormSheet>
</template>
