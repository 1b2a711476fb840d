<script setup lang="ts">
import UnitDesk from '@/officer/gatherings/units/UnitDesk.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import type { ConsoleView } from './useConsole'

/** The console's tiles, with the reminder for all who are absent. */
const props = defineProps<{ view: ConsoleView }>()
const { t, count } = useFormat()
const { room, units, counts } = props.view
const { isArriving, offersReminder } = units
const { busy, refusal, submit } = useCommand(() => room.run('SummonAgain'))
</script>

<template>
  <UnitDesk :room="room" :units="units">
    <p v-if="counts?.absent && isArriving" class="small quiet">{{ t('units.arriving') }}</p>
    <button
      v-else-if="counts?.absent && offersReminder"
      type="button"
      class="button soft slim"
      :aria-busy="busy"
      data-testid="units-remind"
      @click="submit()"
    >
      {{ t('units.remindAbsent', { n: count(counts.absent) }) }}
    </button>
    <RefusalNote :refusal="refusal" />
  </UnitDesk>
</template>
