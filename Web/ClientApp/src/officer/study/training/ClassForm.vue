<script setup lang="ts">
import { ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import DraftNote from '@/shared/forms/DraftNote.vue'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { useForm } from '@/shared/forms/useForm'
import Pending from '@/shared/pages/Pending.vue'
import Questions from '@/officer/study/Questions.vue'
import { get, post } from '@/shared/api/http'
import type { ClassPlan, QuizQuestion } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { fromField, toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import { serverNow } from '@/shared/live/clock'
import { useReader } from '@/shared/reading/useReader'
import { fieldsUnder, useEdit } from '@/shared/forms/edits/useEdit'
import { useNode } from './useNode'

/** Plans a class or an online course. A draft needs only a title. */
const FIELDS = ['curriculum', 'teachers', 'funding', 'delivery', 'certification'] as const
const DAY_MS = 86_400_000
const props = defineProps<{ id?: string }>()
const { t, dayClock } = useFormat()
const [{ query }, router] = [useRoute(), useRouter()]
const { node } = useNode()
const plan = ref<ClassPlan>({
  online: !!query.online,
  title: '',
  curriculum: '',
  teachers: '',
  funding: '',
  delivery: '',
  certification: '',
  places: 40,
  openToHeads: false,
  halfDays: [],
  hours: 1,
  examMinutes: 30,
})
const questions = ref<QuizQuestion[] | undefined>([])
const schedule = ref<{ starts: string; ends: string }[]>([])

const readDesk = () => get('/api/training/classes/{id}/desk', { id: props.id! })
const valuesOf = ({ plan, version, questions }: Awaited<ReturnType<typeof readDesk>>) => ({
  ...plan,
  version,
  questions,
})
const edit = useEdit(
  {
    ...fieldsUnder('training.fields', [...FIELDS, 'title', 'places', 'openToHeads', 'examMinutes']),
    hours: 'training.hours.title',
    base: [
      'training.fields.base',
      (id: string): unknown => data.value?.bases.find((it) => it.id === id)?.name,
    ],
    halfDays: [
      'training.fields.halfDays',
      (all: ClassPlan['halfDays']) => all.map((it) => [it.startsAt, it.endsAt].map(dayClock)),
    ],
    questions: [
      'training.exam.title',
      (all: QuizQuestion[]) =>
        all.map((it) => [
          it.text,
          it.options.map((option, nth) =>
            (it.rightOnes ?? [it.right]).includes(nth) ? `✓${option}` : option,
          ),
          it.why,
        ]),
    ],
  },
  async () => valuesOf(await readDesk()),
)
/** The form is filled once: a later read leaves what is typed. */
let start: (ReturnType<typeof valuesOf> & { id?: string }) | undefined

const { data, refusal, load } = useReader(
  async () => {
    const desk = props.id ? await readDesk() : undefined
    node.value = desk?.node ?? String(query.node ?? node.value)
    if (desk && start?.id !== props.id) {
      start = edit.begin({ ...valuesOf(desk), id: props.id })
      plan.value = desk.plan
      questions.value = desk.questions
      schedule.value = desk.plan.halfDays.map((it) => ({
        starts: toField(it.startsAt),
        ends: toField(it.endsAt),
      }))
    }
    return get('/api/nodes/{id}/training/bases', { id: node.value })
  },
  { key: () => props.id },
)

/** Suggests the afternoon after a morning, and otherwise the next morning. */
function addHalfDay() {
  const last = schedule.value.at(-1)?.ends
  const afternoon = !!last && last.slice(11) <= '14:00'
  const day = toField((last ? fromField(last) : serverNow()) + (afternoon ? 0 : DAY_MS)).slice(0, 11)
  schedule.value.push({
    starts: day + (afternoon ? '14:00' : '09:00'),
    ends: day + (afternoon ? '17:00' : '12:00'),
  })
}

const showKey = useCommand(async () => {
  const at = { id: props.id! }
  await post('/api/training/classes/{id}/show-key', {}, at)
  questions.value = (await readDesk()).questions
  edit.begin({ ...start, questions: questions.value })
})

const save = useForm(
  async () => {
    const halfDays = schedule.value.map((it) => ({
      startsAt: fromField(it.starts),
      endsAt: fromField(it.ends),
    }))
    const body = {
      version: start?.version ?? 0,
      plan: { ...plan.value, halfDays },
      questions: questions.value,
    }
    if (props.id)
      await edit.save(
        { ...body.plan, version: body.version, questions: body.questions },
        ({ version, questions, ...plan }) =>
          post('/api/training/classes/{id}', { version, plan, questions }, { id: props.id! }),
      )
    const id = props.id || (await post('/api/nodes/{id}/training/classes', body, { id: node.value })).id
    await router.replace(`/org/classes/${id}`)
  },
  { draft: props.id ? undefined : 'class' },
)
</script>

<template>
  <div class="page narrow stack">
    <h1>
      {{ t(id ? 'training.desk.edit' : plan.online ? 'training.desk.newCourse' : 'training.desk.newClass') }}
    </h1>
    <Pending v-if="!data" :refusal="refusal" @retry="load" />
    <form v-else :ref="save.attach" class="stack" @submit.prevent="save.submit">
      <DraftNote :draft="save.draft" />
      <Field
        v-model="plan.title"
        :label="t('training.fields.title')"
        limit="ClassPlan.title"
        testid="plan-title"
      />
      <template v-if="plan.online">
        <Field
          v-model="plan.curriculum"
          :label="t('training.fields.material')"
          limit="ClassPlan.curriculum"
          optional
          :rows="10"
        />
        <Field
          v-model="plan.hours"
          :label="t('training.hours.title')"
          type="number"
          min="0.5"
          max="32"
          step="0.5"
          name="hours"
        />
      </template>
      <template v-else>
        <Field
          v-for="it in FIELDS"
          :key="it"
          v-model="plan[it]"
          :label="t(`training.fields.${it}`)"
          :limit="`ClassPlan.${it}`"
          optional
          :placeholder="t(`training.hints.${it}`)"
          :testid="`plan-${it}`"
          :rows="2"
        />
        <fieldset class="stack">
          <legend class="legend">{{ t('training.fields.halfDays') }}</legend>
          <div v-for="(it, nth) in schedule" :key="nth" class="row half-day">
            <input
              v-model="it.starts"
              class="input"
              type="datetime-local"
              required
              :aria-label="t('training.fields.starts')"
            />
            <input
              v-model="it.ends"
              class="input"
              type="datetime-local"
              required
              :aria-label="t('training.fields.ends')"
            />
            <button type="button" class="button slim soft" @click="schedule.splice(nth, 1)">
              {{ t('training.desk.delete') }}
            </button>
          </div>
          <button type="button" class="button slim" data-testid="plan-half-day" @click="addHalfDay">
            {{ t('training.desk.addHalfDay') }}
          </button>
        </fieldset>
        <Field
          v-model="plan.places"
          :label="t('training.fields.places')"
          type="number"
          min="1"
          max="2000"
          name="places"
        />
        <Field
          v-if="data.bases.length"
          v-model="plan.base"
          :label="t('training.fields.base')"
          optional
          name="base"
        >
          <option :value="undefined">{{ t('training.desk.noBase') }}</option>
          <option v-for="it in data.bases" :key="it.id" :value="it.id">{{ it.name }}</option>
        </Field>
      </template>
      <label class="row check"
        ><input v-model="plan.openToHeads" type="checkbox" />{{ t('training.fields.openToHeads') }}</label
      >
      <div v-if="!questions" class="stack">
        <button
          type="button"
          class="button"
          :aria-busy="showKey.busy.value"
          data-testid="show-key"
          @click="showKey.submit"
        >
          {{ t('training.exam.showKey') }}
        </button>
        <p class="small quiet">{{ t('training.exam.showKeyHint') }}</p>
        <RefusalNote :refusal="showKey.refusal.value" />
      </div>
      <Questions
        v-else
        v-model="questions"
        :title="t(plan.online ? 'training.exam.quiz' : 'training.exam.title')"
        :most="50"
      />
      <Field
        v-if="!questions || questions.length"
        v-model="plan.examMinutes"
        :label="t('training.fields.examMinutes')"
        type="number"
        min="1"
        max="180"
        name="examMinutes"
      />
      <p v-else-if="!plan.online" class="small quiet">{{ t('training.certificate.noExam') }}</p>
      <RefusalNote :refusal="save.refusal.value" />
      <button class="button primary" :aria-busy="save.busy.value" data-testid="plan-save">
        {{ t('act.save') }}
      </button>
    </form>
  </div>
</template>

<style scoped>
.half-day .input {
  flex: 1 1 14rem;
  min-width: 0;
}
.check {
  min-height: 2.75rem;
}
</style>
