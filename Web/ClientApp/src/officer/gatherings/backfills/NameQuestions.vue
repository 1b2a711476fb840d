<script setup lang="ts">
import type { NameQuestion } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { inNameOrder, nameOf } from '@/shared/pages/people'

/** Asks who is meant by each name that the roster lacks, or has more than once. */
defineProps<{ questions: NameQuestion[]; answers: Record<string, string> }>()
const emit = defineEmits<{ answer: [key: string, member: string] }>()
const { t } = useFormat()
</script>

<template>
  <section v-if="questions.length" class="card stack">
    <h3>{{ t('backfills.names.title') }}</h3>
    <Field
      v-for="it in questions"
      :key="it.key"
      :model-value="answers[it.key] ?? ''"
      :label="
        t(it.line ? 'backfills.names.namesakes' : 'backfills.names.unknown', { name: it.name, line: it.line })
      "
      optional
      testid="backfill-who"
      @update:model-value="emit('answer', it.key, $event!)"
    >
      <option value="" disabled>{{ t('backfills.names.choose') }}</option>
      <option value="-">{{ t('backfills.names.leaveOut') }}</option>
      <option v-for="who in inNameOrder(it.choices)" :key="who.member" :value="who.member">
        {{ nameOf(who) }}
      </option>
    </Field>
  </section>
</template>
