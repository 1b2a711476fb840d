<script setup lang="ts">
import { computed, ref } from 'vue'
import { get, post } from '@/shared/api/http'
import type { Criterion, SchemesView } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useEdit } from '@/shared/forms/edits/useEdit'
import StepSheet from './StepSheet.vue'

/** The next version of the criteria, beginning as a copy of the last. */
const props = defineProps<{ view: SchemesView; sector?: string }>()
const { t, say } = useFormat()
const last = props.view.versions[0]
const schemeOf = ({ versions: [newest], named, attached }: SchemesView) => ({
  ...newest,
  version: newest?.version ?? 0,
  nodes: named.filter((id) => attached.some((it) => it.id === id)),
})
const sayCriterion = (it: Criterion) => [
  it.name,
  it.weight,
  props.view.figures.filter(({ id }) => it.figures.includes(id)).map(say),
]
const edit = useEdit(
  {
    criteria: ['assessment.criteria.name', (all: Criterion[]) => all.map(sayCriterion)],
    stars: [
      'assessment.criteria.change',
      (all: number[]) => all.map((it, nth) => [t('assessment.criteria.star', { n: nth + 2 }), it]),
    ],
    nodes: [
      'assessment.sector.named',
      (ids: string[]) => props.view.attached.filter((it) => ids.includes(it.id)).map((it) => it.name),
    ],
  },
  async () => schemeOf(await get('/api/assessment/criteria', { sector: props.sector })),
)
const start = edit.begin(schemeOf(props.view))
const blank = (): Criterion => ({ name: '', weight: 10, figures: [] })
const criteria = ref((last?.criteria ?? [blank()]).map((it) => ({ ...it, figures: [...it.figures] })))
const stars = ref([...(last?.stars ?? [])])
const nodes = ref(start.nodes)
const sum = computed(() => criteria.value.reduce((all, it) => all + Number(it.weight), 0))
const hasClimate = computed(() => criteria.value.some((it) => it.figures.includes('flagsInTime')))
const MAX_FIGURES = 3

/** There is always one empty choice more, up to the limit. */
const slotsOf = (it: Criterion) => [...it.figures, ''].slice(0, MAX_FIGURES)
function choose(it: Criterion, nth: number, event: Event) {
  it.figures[nth] = (event.target as HTMLSelectElement).value
  it.figures = [...new Set(it.figures.filter(Boolean))]
}
const save = (source: string) =>
  edit.save(
    { version: start.version, criteria: criteria.value, stars: stars.value, nodes: nodes.value, source },
    (values) => post('/api/assessment/criteria', values, { sector: props.sector }),
  )
</script>

<template>
  <StepSheet
    :title="t('assessment.criteria.change')"
    :confirm="t('act.save')"
    :ask="t('assessment.criteria.source')"
    :run="save"
  >
    <div v-for="(it, place) in criteria" :key="place" class="criterion" data-testid="criterion-form">
      <Field v-model="it.name" :label="t('assessment.criteria.name')" limit="Criterion.name" />
      <Field v-model="it.weight" :label="t('assessment.criteria.weight')" type="number" min="1" max="100" />
      <select
        v-for="(id, nth) in slotsOf(it)"
        :key="nth"
        class="input basis"
        :value="id"
        :aria-label="t('assessment.criteria.basis')"
        @change="choose(it, nth, $event)"
      >
        <option value="">
          {{ t(nth ? 'assessment.criteria.noFurther' : 'assessment.criteria.judged') }}
        </option>
        <option v-for="figure in view.figures" :key="figure.id" :value="figure.id">{{ say(figure) }}</option>
      </select>
      <button type="button" class="button slim bare" @click="criteria.splice(place, 1)">
        {{ t('assessment.remove') }}
      </button>
    </div>
    <p class="row">
      <button type="button" class="button slim" @click="criteria.push(blank())">
        {{ t('assessment.criteria.add') }}
      </button>
      <button
        v-if="!hasClimate"
        type="button"
        class="button slim"
        @click="criteria.push({ name: '网络风气', weight: 10, figures: ['flagsInTime'] })"
      >
        {{ t('assessment.criteria.climate') }}
      </button>
    </p>
    <p role="status">{{ t('assessment.criteria.sum', { n: sum }) }}</p>
    <div v-if="!sector" class="stars">
      <Field
        v-for="(_, nth) in stars"
        :key="nth"
        v-model="stars[nth]"
        :label="t('assessment.criteria.star', { n: nth + 2 })"
        type="number"
        min="1"
        max="100"
      />
    </div>
    <fieldset v-else>
      <legend class="legend">{{ t('assessment.sector.named') }}</legend>
      <div class="choices">
        <label v-for="it in view.attached" :key="it.id" class="choice"
          ><input v-model="nodes" type="checkbox" :value="it.id" /><span>{{ it.name }}</span></label
        >
      </div>
    </fieldset>
  </StepSheet>
</template>

<style scoped>
.criterion {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 6rem;
  gap: 8px;
  padding-bottom: 12px;
  border-bottom: 1px solid var(--line);
}
.basis {
  grid-column: 1;
}
.row {
  flex-wrap: wrap;
}
.stars {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: 8px;
}
</style>
