<script setup lang="ts">
import { reactive, ref } from 'vue'
import type { StintFacts } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { toField } from '@/shared/format/time'
import { serverNow } from '@/shared/live/clock'
import TextField from '@/shared/pages/TextField.vue'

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
    <TextField
      v-model="facts.work"
      :label="$t('volunteering.fields.work')"
      :hint="$t('volunteering.noPlace')"
      testid="stint-work"
      :most="60"
    />
    <label class="field"
      ><span>{{ $t('volunteering.fields.day') }}</span
      ><input v-model="facts.day" class="input" type="date" :max="today" required
    /></label>
    <label class="field"
      ><span>{{ $t('volunteering.fields.hours') }}</span
      ><input v-model.number="hours" class="input" type="number" min="0.25" max="16" step="0.25" required
    /></label>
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
