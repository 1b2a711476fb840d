<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { decideCorrection, readDisputed, type Correction } from '@/member/registry/data/api'
import HourEvents from '@/member/study/training/HourEvents.vue'
import { get } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useReader } from '@/shared/reading/useReader'

/** Decides about a disputed figure, with the line that it stands in. */
const props = defineProps<{ item: Correction; title: string }>()
const emit = defineEmits<{ close: []; decided: [] }>()
const { t } = useFormat()
const { data: line, refusal: noLine } = useReader(() => readDisputed(props.item.id), {
  when: () => props.item.field === 'figure',
})
const { data: hours, refusal: noHours } = useReader(
  () => get('/api/corrections/{id}/hours', { id: props.item.id }),
  { when: () => props.item.field === 'hours' },
)
const current = computed(() => hours.value?.hours ?? Number(props.item.was))
const figure = ref(current.value)
watch(current, (value) => (figure.value = value))
const answer = ref('')
const others = computed(() =>
  line.value?.figures.filter((it) => !props.item.about.toLowerCase().endsWith(`/${it.figure}`)),
)
async function decide() {
  const apply = figure.value !== current.value
  await decideCorrection(props.item.id, apply, answer.value, apply ? figure.value : undefined)
  emit('decided')
}
</script>

<template>
  <FormSheet
    :title="title"
    :confirm="t(figure === current ? 'data.desk.keep' : 'data.desk.apply')"
    testid="ask-confirm"
    :fault="noLine ?? noHours"
    :run="decide"
    @close="emit('close')"
  >
    <Field
      v-model="figure"
      :label="t('data.desk.figure')"
      type="number"
      min="0"
      max="10000"
      :step="item.field === 'hours' ? 0.5 : 1"
      testid="figure"
    />
    <Field
      v-model="answer"
      :label="t('data.desk.figureWhy')"
      limit="DecideCorrection.answer"
      testid="ask-text"
    />
    <HourEvents v-if="hours" :figure="hours" plain />
    <section v-if="others" class="stack">
      <p class="small quiet">{{ t('data.desk.figureLine') }}</p>
      <ul class="small" data-testid="figure-line">
        <li v-for="it in others" :key="it.figure" class="spread">
          <span>{{ t(`month.figures.${it.figure}`) }}</span>
          <span class="figure">{{ it.count ?? t('month.checking') }}</span>
        </li>
      </ul>
    </section>
  </FormSheet>
</template>
