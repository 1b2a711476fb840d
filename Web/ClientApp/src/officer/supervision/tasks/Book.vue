<script setup lang="ts">
import { computed, ref } from 'vue'
import { useView } from '@/officer/supervision/assessment/pages'
import Reading from '@/officer/supervision/assessment/Reading.vue'
import { get, post } from '@/shared/api/http'
import type { TaskProgress } from '@/shared/api/schema'
import StateBlock from '@/shared/components/StateBlock.vue'
import { percent } from '@/shared/format/percent'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import { useEdit } from '@/shared/forms/edits/useEdit'
import ImportSheet from './ImportSheet.vue'
import MeasureLine from './MeasureLine.vue'
import MeasureSheet from './MeasureSheet.vue'

/** A task book: areas, their tasks, and the measures from which all progress is counted. */
const props = defineProps<{ id: string }>()
const { t, term, dayClock } = useFormat()
const { data, refusal, load } = useView(() => get('/api/task-books/{id}', { id: props.id }), {
  key: () => props.id,
})
const open = ref<'add' | 'import'>()
const edit = useEdit({ title: 'tasks.newTitle' })
const title = ref('')
const rename = () =>
  edit.save({ title: title.value }, (values, was) =>
    post('/api/task-books/{id}/rename', { ...values, was }, { id: props.id }),
  )
const tasks = computed(() => data.value?.areas.flatMap((it) => it.tasks) ?? [])
const fraction = (it: TaskProgress) => t('tasks.reached', { n: Number(it.reached.toFixed(3)), of: it.base })
const summary = (it: TaskProgress) => `${percent(it.tenths)} (${fraction(it)})`
/** A long book begins with only those areas open in which the reader has something to do. */
const SHORT = 50
const isShort = computed(() => !!data.value && data.value.progress.base <= SHORT)
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ data?.book.title ?? t('assessment.tabs.tasks') }}</h1>
    <Reading :refusal="refusal" :has="!!data" @retry="load" />
    <template v-if="data">
      <section class="card stack">
        <p>
          <b class="figure" data-testid="progress">{{ percent(data.progress.tenths) }}</b>
          <span class="quiet sum">{{ fraction(data.progress) }}</span>
        </p>
        <p class="small quiet">
          {{ t('tasks.formula', { dropped: data.progress.dropped, at: dayClock(data.asOf) }) }}
        </p>
        <p class="small quiet">
          {{
            t('tasks.counts', {
              issuer: `${data.book.nodeName} ${term('role', data.book.role)}`,
              areas: data.areas.length,
              tasks: tasks.length,
              n: data.progress.base + data.progress.dropped,
              owners: data.owners,
            })
          }}
          {{ data.isWhole ? '' : t('tasks.part') }}
        </p>
        <div v-if="data.issues" class="row">
          <button type="button" class="button" data-testid="measure-add" @click="open = 'add'">
            {{ t('tasks.add') }}
          </button>
          <button type="button" class="button" data-testid="book-import" @click="open = 'import'">
            {{ t('tasks.import') }}
          </button>
          <ActButton
            :label="t('tasks.rename')"
            :confirm="t('act.save')"
            testid="book-rename"
            :run="rename"
            @open="title = edit.begin(data.book).title"
            @done="load"
          >
            <Field v-model="title" :label="t('tasks.newTitle')" limit="RenameTaskBook.title" />
          </ActButton>
        </div>
      </section>
      <StateBlock v-if="!data.areas.length" class="card" :text="t('tasks.empty')" />
      <details
        v-for="area in data.areas"
        :key="area.title"
        class="card fold"
        :open="isShort || area.tasks.some((task) => task.measures.some((it) => it.isMine))"
      >
        <summary>
          <h2>{{ area.title }} <span class="small quiet">{{ summary(area.progress) }}</span></h2>
        </summary>
        <section v-for="task in area.tasks" :key="task.title" class="task">
          <h3>{{ task.title }} <span class="small quiet">{{ summary(task.progress) }}</span></h3>
          <ul class="list">
            <MeasureLine
              v-for="it in task.measures"
              :key="it.id"
              :book="id"
              :measure="it"
              :as-of="data.asOf"
              @changed="load"
            />
          </ul>
        </section>
      </details>
      <MeasureSheet v-if="open === 'add'" :view="data" @close="open = undefined" @changed="load" />
      <ImportSheet v-if="open === 'import'" :id="id" @close="open = undefined" @changed="load" />
    </template>
  </div>
</template>

<style scoped>
b.figure {
  font-size: 1.875rem;
}
.sum {
  margin-left: 12px;
}
.row {
  flex-wrap: wrap;
}
.task {
  display: grid;
  gap: 8px;
  margin-top: 20px;
}
:is(h2, h3) span {
  font-weight: 400;
  white-space: nowrap;
}
</style>
