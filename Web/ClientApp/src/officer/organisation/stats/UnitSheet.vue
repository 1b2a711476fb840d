<script setup lang="ts">
import { computed, ref } from 'vue'
import Field from '@/shared/forms/Field.vue'
import { awardUnit, reviewUnit, type Demonstrations } from './coverage'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Awards a demonstration unit, or reviews one: what for, on what, until when. */
const props = defineProps<{ units: Demonstrations; name: string; review: boolean }>()
const emit = defineEmits<{ close: []; done: [] }>()
const { t } = useFormat()
const title = ref(props.units.own?.title ?? '')
const text = ref('')
const until = ref('')
const programme = ref('')
const heading = computed(() =>
  t(props.review ? 'stats.units.review' : 'stats.units.award', { name: props.name }),
)

async function submit() {
  if (props.review && props.units.own) {
    await reviewUnit(props.units.node, props.units.own.id, text.value.trim(), until.value)
  } else {
    await awardUnit(props.units.node, {
      title: title.value.trim(),
      reason: text.value.trim(),
      until: until.value,
      programme: programme.value,
    })
  }
  emit('done')
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="heading"
    :confirm="t('act.save')"
    testid="unit-confirm"
    foot="wide"
    :draft="`${units.node}.${review}`"
    :run="submit"
    @close="emit('close')"
  >
    <p class="small quiet">{{ t('stats.units.needs') }}</p>
    <Field
      v-if="!review"
      v-model="title"
      :label="t('stats.units.name')"
      limit="AwardUnit.title"
      testid="unit-title"
    />
    <Field
      v-model="text"
      :label="t(review ? 'stats.units.finding' : 'stats.units.reason')"
      limit="AwardUnit.reason"
      :rows="2"
      testid="unit-text"
    />
    <Field
      v-if="!review"
      v-model="programme"
      :label="t('stats.units.programme')"
      limit="AwardUnit.programme"
      optional
      testid="unit-programme"
    />
    <Field v-model="until" :label="t('stats.units.until')" type="date" testid="unit-until" />
  </FormSheet>
</template>
