<script setup lang="ts">
import { reactive } from 'vue'
import { dayIn } from '@/later/services/minutes'
import UnitSelect from '@/later/services/UnitSelect.vue'
import type { DutyBoard } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Field from '@/shared/forms/Field.vue'
import type { Door } from './door'
import { usualHours } from './hours'
import HoursFields from './HoursFields.vue'

/** A single day beside the rota. */
const props = defineProps<{ board: DutyBoard; door: Door; reload: () => Promise<unknown> }>()
const emit = defineEmits<{ close: [] }>()
const form = reactive({ agency: props.board.agencies[0]!.id, day: dayIn(1), hours: usualHours(props.board) })

async function send() {
  await props.door.add(form).finally(props.reload)
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="$t('rota.add')"
    :confirm="$t('act.save')"
    testid="duty-save"
    :run="send"
    @close="emit('close')"
  >
    <UnitSelect v-model="form.agency" :label="$t('rota.agency')" :units="board.agencies" />
    <Field v-model="form.day" :label="$t('rota.day')" type="date" :min="dayIn(0)" :max="dayIn(90)" />
    <HoursFields v-model="form.hours" />
  </FormSheet>
</template>
