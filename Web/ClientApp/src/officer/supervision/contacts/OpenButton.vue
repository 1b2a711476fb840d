<script setup lang="ts">
import { reactive } from 'vue'
import { useRouter } from 'vue-router'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import Questions from '@/officer/study/Questions.vue'
import { post } from '@/shared/api/http'
import type { QuizQuestion } from '@/shared/api/schema'
import DayField from './DayField.vue'
import { inDays } from './days'

/** Puts the post of an enterprise's secretary on the public page. */
const props = defineProps<{ enterprise: string }>()
const router = useRouter()
const form = reactive({ title: '', text: '', lastDay: inDays(10), questions: [] as QuizQuestion[] })

async function open() {
  const { id } = await post('/api/selections', { ...form, enterprise: props.enterprise })
  await router.push(`/org/selections/${id}`)
}
</script>

<template>
  <ActButton
    :label="$t('contacts.selections.open')"
    :confirm="$t('contacts.selections.publish')"
    testid="select"
    :draft="enterprise"
    :run="open"
  >
    <Field
      v-model="form.title"
      :label="$t('contacts.selections.post')"
      limit="OpenSelection.title"
      testid="post"
    />
    <Field
      v-model="form.text"
      :label="$t('contacts.selections.text')"
      limit="OpenSelection.text"
      testid="text"
    />
    <DayField v-model="form.lastDay" :label="$t('contacts.selections.lastDay')" :from="10" :to="180" />
    <Questions v-model="form.questions" :title="$t('contacts.selections.questions')" :most="50" />
    <p class="small quiet">{{ $t('contacts.selections.questionsHint') }}</p>
  </ActButton>
</template>
