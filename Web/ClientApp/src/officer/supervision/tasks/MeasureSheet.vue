<script setup lang="ts">
import { computed, ref } from 'vue'
import { today } from '@/officer/supervision/assessment/pages'
import StepSheet from '@/officer/supervision/assessment/StepSheet.vue'
import { get, post } from '@/shared/api/http'
import type { ProofPlan, TaskBookView, TaskPost } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'
import { usePaged } from '@/shared/reading/usePaged'
import PostFields from './PostFields.vue'
import ProofFields from './ProofFields.vue'

/** One more measure, by default in the task that came last. */
const props = defineProps<{ view: TaskBookView }>()
const { id, node } = props.view.book
const last = props.view.areas.at(-1)
const blank = (): TaskPost => ({ node, role: 'secretary' })
const form = ref({
  area: last?.title ?? '',
  task: last?.tasks.at(-1)?.title ?? '',
  title: '',
  lead: blank(),
  support: [] as TaskPost[],
  deadline: '',
  proof: { kind: 'account' } as ProofPlan,
})
const tasks = computed(() => props.view.areas.find((it) => it.title === form.value.area)?.tasks ?? [])
// What a search finds joins the list, so that an organisation chosen before stays in it.
const known = new Map<string, string>()
const { word, items } = usePaged(async (name) => {
  const found = await get('/api/task-books/{id}/nodes', { id, name })
  found.forEach((it) => known.set(it.id, it.name))
  const chosen = [form.value.lead, ...form.value.support].filter((it) =>
    found.every((one) => one.id !== it.node),
  )
  return {
    items: [
      ...found,
      ...[...new Set(chosen.map((it) => it.node))].map((id) => ({ id, name: known.get(id) ?? '' })),
    ],
  }
})
const send = () => post('/api/task-books/{id}/measures', { measures: [form.value] }, { id })
</script>

<template>
  <StepSheet :title="$t('tasks.add')" :confirm="$t('tasks.issue')" :run="send">
    <Field
      v-model="form.area"
      :label="$t('tasks.area')"
      limit="MeasurePlan.area"
      list="task-areas"
      testid="measure-area"
    />
    <datalist id="task-areas"><option v-for="it in view.areas" :key="it.title" :value="it.title" /></datalist>
    <Field
      v-model="form.task"
      :label="$t('tasks.task')"
      limit="MeasurePlan.task"
      list="task-tasks"
      testid="measure-task"
    />
    <datalist id="task-tasks"><option v-for="it in tasks" :key="it.title" :value="it.title" /></datalist>
    <Field
      v-model="form.title"
      :label="$t('tasks.measure')"
      limit="MeasurePlan.title"
      testid="measure-title"
    />
    <input
      v-model="word"
      class="input"
      type="search"
      :placeholder="$t('tasks.find')"
      :aria-label="$t('tasks.find')"
    />
    <PostFields v-model="form.lead" :label="$t('tasks.leads')" :nodes="items ?? []" />
    <PostFields
      v-for="(_, nth) in form.support"
      :key="nth"
      v-model="form.support[nth]!"
      :label="$t('tasks.supports')"
      :nodes="items ?? []"
    />
    <p class="row">
      <button type="button" class="button slim" @click="form.support.push(blank())">
        {{ $t('tasks.addSupport') }}
      </button>
      <button v-if="form.support.length" type="button" class="button slim bare" @click="form.support.pop()">
        {{ $t('assessment.remove') }}
      </button>
    </p>
    <Field
      v-model="form.deadline"
      :label="$t('tasks.deadline')"
      type="date"
      :min="today()"
      testid="measure-day"
    />
    <ProofFields v-model="form.proof" />
  </StepSheet>
</template>
