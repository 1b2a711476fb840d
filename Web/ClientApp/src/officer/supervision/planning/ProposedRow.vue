<script setup lang="ts">
import { computed } from 'vue'
import type { ProposedMeeting } from '@/shared/api/schema'
import { fromField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'

export interface Choice {
  taken: boolean
  topic: string
  start: string
}

const props = defineProps<{
  meeting: ProposedMeeting
  choice: Choice
  isOfGroup: boolean
  holidays: string[]
}>()
const emit = defineEmits<{ edit: [change: Partial<Choice>] }>()
const { t, say, day, dayOnly } = useFormat()
const about = computed(() =>
  [...(props.isOfGroup ? [props.meeting.nodeName] : []), ...props.meeting.duties.map(say)].join(' · '),
)
const at = computed(() => fromField(props.choice.start))
const moved = computed(() => {
  const { movedFrom, opensAt, first } = props.meeting
  if (!movedFrom || at.value !== opensAt) return ''
  return t(movedFrom < first ? 'planning.tooLate' : 'plans.holidays.avoids', {
    day: dayOnly(Date.parse(movedFrom)),
  })
})
const fieldOf = (event: Event) => event.target as HTMLInputElement
</script>

<template>
  <li data-testid="plan-proposed">
    <label class="row">
      <input
        type="checkbox"
        :checked="choice.taken"
        :disabled="!!meeting.refusal"
        @change="emit('edit', { taken: fieldOf($event).checked })"
      />
      {{ about }}
      <span v-if="at" class="small quiet">{{ day(at) }}</span>
      <span v-if="holidays.includes(choice.start.slice(0, 10))" class="tag ochre">{{
        t('plans.holidays.on')
      }}</span>
      <span v-else-if="moved" class="tag">{{ moved }}</span>
    </label>
    <p v-if="meeting.refusal" class="small quiet">{{ say(meeting.refusal) }}</p>
    <div v-else-if="choice.taken" class="fields">
      <Field
        class="topic"
        :model-value="choice.topic"
        :label="`${about} ${t('plans.move.topic')}`"
        hide-label
        limit="MeetingToPlan.topic"
        testid="plan-topic"
        @update:model-value="emit('edit', { topic: $event })"
      />
      <div class="field">
        <input
          class="input"
          type="datetime-local"
          :value="choice.start"
          :aria-label="`${about} ${t('plans.move.time')}`"
          :min="`${meeting.first}T00:00`"
          :max="`${meeting.last}T23:59`"
          required
          data-testid="plan-start"
          @input="emit('edit', { start: fieldOf($event).value })"
        />
      </div>
    </div>
  </li>
</template>

<style scoped>
label {
  min-height: 2.75rem;
}
.fields {
  display: flex;
  flex-wrap: wrap;
  align-items: start;
  gap: 8px;
}
.fields > .field {
  flex: 1 1 14rem;
  min-width: 0;
}
.fields > .topic {
  flex-grow: 9;
}
</style>
