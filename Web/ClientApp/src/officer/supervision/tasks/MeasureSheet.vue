<script setup lang="ts">
import { computed, ref } from 'vue'
import { today } from '@/officer/supervision/assessment/pages'
import StepSheet from '@/officer/supervision/assessment/StepSheet.vue'
import { get, post } from '@/shared/api/http'
import type { ProofPlan, TaskBookView, TaskPost } from '@/shared/api/schema'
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
    <label class="field"
      ><span>{{ $t('tasks.area') }}</span
      ><input v-model="form.area" class="input" list="task-areas" required data-testid="measure-area"
    /></label>
    <datalist id="task-areas"><option v-for="it in view.areas" :key="it.title" :value="it.title" /></datalist>
    <label class="field"
      ><span>{{ $t('tasks.task') }}</span
      ><input v-model="form.task" class="input" list="task-tasks" required data-testid="measure-task"
    /></label>
    <datalist id="task-tasks"><option v-for="it in tasks" :key="it.title" :value="it.title" /></datalist>
    <label class="field"
      ><span>{{ $t('tasks.measure') }}</span
      ><input v-model="form.title" class="input" required data-testid="measure-title"
    /></label>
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
    <label class="field"
      ><span>{{ $t('tasks.deadline') }}</span
      ><input
        v-model="form.deadline"
        class="input"
        type="date"
        :min="today()"
        required
        data-testid="measure-day"
    /></label>
    <ProofFields v-model="form.proof" />
  </StepSheet>
</template>
