<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { post } from '@/shared/api/http'
import type { CoordinateSystem, HostUnit, VenuesImported } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import UnitSelect from '../UnitSelect.vue'
import SystemSelect from './SystemSelect.vue'

const props = defineProps<{ units: HostUnit[] }>()
const emit = defineEmits<{ close: []; changed: [] }>()
const { t } = useFormat()
const [id, system] = [ref(props.units[0]!.id), ref<CoordinateSystem>()]
const [file, done] = [shallowRef<File>(), shallowRef<VenuesImported>()]

async function send(requestId: string) {
  done.value = undefined
  done.value = await post('/api/nodes/{id}/venues', file.value!, {
    id: id.value,
    system: system.value,
    requestId,
  })
  emit('changed')
}
</script>

<template>
  <FormSheet
    :title="t('venues.import.title')"
    :confirm="t('venues.import.title')"
    :cancel="t('act.close')"
    testid="import-send"
    :run="send"
    @close="emit('close')"
  >
    <p class="quiet">{{ t('venues.import.hint') }}</p>
    <UnitSelect v-model="id" :label="t('venues.fields.node')" :units="units" />
    <SystemSelect v-model="system" />
    <label class="field"
      ><span>{{ t('venues.import.file') }}</span
      ><input
        type="file"
        accept=".xlsx,.csv"
        required
        @change="file = ($event.target as HTMLInputElement).files?.[0]"
    /></label>
    <p v-if="done" role="status">{{ t('venues.import.done', done) }}</p>
  </FormSheet>
</template>
