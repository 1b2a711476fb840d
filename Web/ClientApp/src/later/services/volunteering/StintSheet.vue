<script setup lang="ts">
import { reactive, ref } from 'vue'
import type { StintFacts } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { toField } from '@/shared/format/time'
import Field from '@/shared/forms/Field.vue'
import { serverNow } from '@/shared/live/clock'

/** What was done, when and for how long. The slot says by whom or for whom. */
const props = defineProps<{
  title: string
  work?: string
  send: (facts: StintFacts) => Promise<unknown>
}>()
const emit = defineEmits<{ close: [] }>()
const today = toField(serverNow()).slice(0, 10)
const facts = reactive({ work: props.work ?? '', day: today, frontLine: true })
const hours = ref(2)

async function run() {
  await props.send({ ...facts, minutes: Math.round(hours.value * 60) })
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="title"
    :confirm="$t('activity.send')"
    testid="stint-send"
    :run="run"
    @close="emit('close')"
  >
    <Field
      v-model="facts.work"
      :label="$t('volunteering.fields.work')"
      limit="StintFacts.work"
      :hint="$t('volunteering.noPlace')"
      testid="stint-work"
    />
    <Field v-model="facts.day" :label="$t('volunteering.fields.day')" type="date" :max="today" />
    <Field
      v-model="hours"
      :label="$t('volunteering.fields.hours')"
      type="number"
      min="0.25"
      max="16"
      step="0.25"
    />
    <div class="choices" role="radiogroup" :aria-label="$t('activity.fields.kind')">
      <label v-for="it in [true, false]" :key="`${it}`" class="choice"
        ><input v-model="facts.frontLine" type="radio" name="line" :value="it" /><span>{{
          $t(it ? 'volunteering.frontLine' : 'volunteering.otherWork')
        }}</span></label
      >
    </div>
    <slot />
  </FormSheet>
</template>
