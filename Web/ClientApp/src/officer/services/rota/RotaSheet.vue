<script setup lang="ts">
import { nextTick, reactive } from 'vue'
import { usualHours } from '@/later/services/rota/hours'
import HoursFields from '@/later/services/rota/HoursFields.vue'
import { post } from '@/shared/api/http'
import type { DutyBoard, DutyHours } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useEdit } from '@/shared/forms/edits/useEdit'
import { useFormat } from '@/shared/format/useFormat'
import { clockOfMinutes } from '@/later/services/minutes'

const props = defineProps<{ board: DutyBoard; reload: () => Promise<unknown> }>()
const emit = defineEmits<{ close: [] }>()
const { id, version, rota } = props.board
const { t } = useFormat()
const edit = useEdit(
  {
    weekdays: ['rota.weekdays', (days: number[]) => days.map((it) => t(`rota.weekday.${it}`))],
    hours: [
      'rota.plan',
      (it: DutyHours) => [
        `${clockOfMinutes(it.starts)}–${clockOfMinutes(it.ends)}`,
        [t('rota.slotMinutes'), it.slotMinutes],
        it.place,
      ],
    ],
  },
  async () => {
    await props.reload()
    await nextTick()
    return { ...props.board.rota, version: props.board.version }
  },
)
edit.begin({ ...rota })
const plan = reactive({ weekdays: [...(rota?.weekdays ?? [2, 4])], hours: usualHours(props.board) })

async function send() {
  await edit
    .save({ ...plan, version }, ({ version, ...plan }) =>
      post('/api/nodes/{id}/rota', { version, plan }, { id }),
    )
    .finally(props.reload)
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="$t('rota.plan')"
    :confirm="$t('act.save')"
    testid="rota-save"
    :run="send"
    @close="emit('close')"
  >
    <fieldset>
      <legend class="legend">{{ $t('rota.weekdays') }}</legend>
      <div class="choices">
        <label v-for="it in [1, 2, 3, 4, 5, 6, 0]" :key="it" class="choice"
          ><input v-model="plan.weekdays" type="checkbox" :value="it" /><span>{{
            $t(`rota.weekday.${it}`)
          }}</span></label
        >
      </div>
    </fieldset>
    <HoursFields v-model="plan.hours" />
    <p class="small quiet">{{ $t('rota.planRule') }}</p>
  </FormSheet>
</template>
