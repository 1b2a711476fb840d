<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { Brief } from '@/shared/api/wire'
import { vFault } from '@/shared/components/faults'
import FormSheet from '@/shared/components/FormSheet.vue'
import { fromField, toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import { serverNow } from '@/shared/live/clock'
import { useEdit } from '@/shared/forms/edits/useEdit'

/** Moves a planned meeting to another time or place. */
const props = defineProps<{ brief: Brief; place: string }>()
const emit = defineEmits<{ close: [] }>()
const { t, dayClock } = useFormat()
const edit = useEdit({ opensAt: ['plans.move.time', dayClock], place: 'plans.move.place' })
const start = edit.begin({ opensAt: props.brief.opensAt, place: props.place })
const time = ref(toField(start.opensAt))
const newPlace = ref(props.place)
// The field drops seconds, which must not count as a change of time.
const opensAt = computed(() =>
  time.value === toField(start.opensAt) ? start.opensAt : fromField(time.value),
)

async function save() {
  await edit.save({ opensAt: opensAt.value, place: newPlace.value }, (values, was) =>
    post('/api/gatherings/{id}/time', { ...values, was }, { id: props.brief.id }),
  )
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t('plans.arrange.move')"
    :confirm="t('act.save')"
    testid="new-time-save"
    :run="save"
    @close="emit('close')"
  >
    <p class="quiet">{{ t('plans.move.hint') }}</p>
    <label class="field"
      ><span>{{ t('plans.move.time') }}</span
      ><input
        v-model="time"
        v-fault="opensAt <= serverNow() && t('plans.move.past')"
        class="input"
        type="datetime-local"
        required
        data-testid="new-time-opens-at"
    /></label>
    <label class="field"
      ><span>{{ t('plans.move.place') }}</span><input v-model="newPlace" class="input"
    /></label>
  </FormSheet>
</template>
