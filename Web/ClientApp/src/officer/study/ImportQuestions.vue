<script setup lang="ts">
import { ref, watch } from 'vue'
import TableImport from '@/member/core/tables/TableImport.vue'
import { useTable } from '@/member/core/tables/useTable'
import { rightWords } from '@/member/study/options'
import { post } from '@/shared/api/http'
import type { QuizQuestion } from '@/shared/api/schema'
import Sheet from '@/shared/components/Sheet.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Questions from a question bank. A bank has more than an item or an exam takes, so the writer picks. */
const props = defineProps<{
  /** How many more questions fit. */
  room: number
}>()
const emit = defineEmits<{ close: []; take: [questions: QuizQuestion[]] }>()
const { t, count } = useFormat()
const table = useTable((body) => post('/api/question-banks/read', body))
const bank = table.checked
/** Places in the bank. */
const picked = ref<number[]>([])
watch(bank, (read) => (picked.value = (read?.questions ?? []).slice(0, props.room).map((_, nth) => nth)))

function take() {
  const questions = bank.value!.questions.filter((_, nth) => picked.value.includes(nth))
  emit('take', questions)
  return Promise.resolve()
}
</script>

<template>
  <Sheet :title="t('tables.questions.title')" :wide="!!bank" @close="emit('close')">
    <p v-if="!bank" class="quiet">{{ t('tables.questions.hint') }}</p>
    <TableImport
      :table="table"
      :preview="bank?.preview"
      :title="t('tables.questions.read', { n: count(bank?.questions.length ?? 0) })"
      :confirm="t('tables.questions.take', { n: count(picked.length) })"
      :write="take"
    >
      <template #above>
        <p v-if="bank && bank.questions.length > room" class="small">
          {{ t('tables.questions.room', { n: room }) }}
        </p>
        <div class="picks" data-testid="bank-questions">
          <label v-for="(it, nth) in bank?.questions" :key="it.id">
            <input
              v-model="picked"
              type="checkbox"
              :value="nth"
              :disabled="picked.length >= room && !picked.includes(nth)"
            />
            <span>{{ it.text }} <span class="small quiet">{{ rightWords(it) }}</span></span>
          </label>
        </div>
      </template>
    </TableImport>
    <button type="button" class="button bare" @click="emit('close')">{{ t('act.close') }}</button>
  </Sheet>
</template>

<style scoped>
.picks {
  max-height: 14rem;
  overflow: auto;
}
.picks label {
  display: flex;
  align-items: center;
  gap: 10px;
  min-height: 2.75rem;
}
.picks input {
  flex: none;
}
</style>
