<script setup lang="ts">
import { ref } from 'vue'
import UnitSelect from '@/later/services/UnitSelect.vue'
import type { BoardDay } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { officers, type Door } from './door'

/** One agency's consent to swap its day for one of the others. */
const props = defineProps<{ own: BoardDay; others: BoardDay[]; door: Door; reload: () => Promise<unknown> }>()
const emit = defineEmits<{ close: [] }>()
const { t, day } = useFormat()
const nameOf = (it: BoardDay) => `${day(it.startsAt)} ${it.agencyName}`
const [other, who] = [ref(props.others[0]?.id ?? ''), ref('')]

async function send() {
  const asked = { with: other.value, agrees: true, who: who.value }
  await props.door.swap(props.own.id, asked).finally(props.reload)
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="nameOf(own)"
    :confirm="t('rota.agree')"
    testid="swap-send"
    :run="send"
    @close="emit('close')"
  >
    <p class="quiet">{{ t('rota.swapRule') }}</p>
    <UnitSelect
      v-model="other"
      :label="t('rota.swapWith')"
      :units="others.map((it) => ({ id: it.id, name: nameOf(it) }))"
    />
    <Field
      v-if="door === officers"
      v-model="who"
      :label="t('rota.who', { name: own.agencyName })"
      limit="SwapDuty.who"
    />
  </FormSheet>
</template>
