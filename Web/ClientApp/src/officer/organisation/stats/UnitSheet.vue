<script setup lang="ts">
import { computed, ref } from 'vue'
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
    <div v-if="!review" class="field">
      <label for="unit-title">{{ t('stats.units.name') }}</label>
      <input id="unit-title" v-model="title" class="input" maxlength="60" required data-testid="unit-title" />
    </div>
    <div class="field">
      <label for="unit-text">{{ t(review ? 'stats.units.finding' : 'stats.units.reason') }}</label>
      <textarea
        id="unit-text"
        v-model="text"
        class="input"
        rows="2"
        required
        maxlength="200"
        data-testid="unit-text"
      />
    </div>
    <label v-if="!review" class="field">
      <span>{{ t('stats.units.programme') }}</span>
      <input v-model="programme" class="input" maxlength="60" data-testid="unit-programme" />
    </label>
    <div class="field">
      <label for="unit-until">{{ t('stats.units.until') }}</label>
      <input id="unit-until" v-model="until" class="input" type="date" required data-testid="unit-until" />
    </div>
  </FormSheet>
</template>
