<script setup lang="ts">
import { ref, shallowRef, watch } from 'vue'
import TableImport from '@/member/core/tables/TableImport.vue'
import { useTable } from '@/member/core/tables/useTable'
import { post, storeFile } from '@/shared/api/http'
import type { CoordinateSystem, HostUnit, VenuesImported } from '@/shared/api/schema'
import Sheet from '@/shared/components/Sheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import UnitSelect from '../UnitSelect.vue'
import SystemSelect from './SystemSelect.vue'

const props = defineProps<{ units: HostUnit[] }>()
const emit = defineEmits<{ close: []; changed: [] }>()
const { t } = useFormat()
const [id, system] = [ref(props.units[0]!.id), ref<CoordinateSystem>()]
const done = shallowRef<VenuesImported>()
// How a table is read does not depend on the system; writing it does, and is refused without one.
const table = useTable((body) =>
  post('/api/nodes/{id}/venues', body, { id: id.value, system: system.value ?? 'wgs84', check: true }),
)
const checked = table.checked
watch(id, () => table.choose(table.choices.value))

async function write() {
  done.value = await storeFile('/api/nodes/{id}/venues', table.body(), {
    id: id.value,
    system: system.value,
  })
  emit('changed')
}
</script>

<template>
  <Sheet :title="t('venues.import.title')" :wide="!!checked && !done" @close="emit('close')">
    <p v-if="done" role="status" data-testid="import-done">
      {{ t('venues.import.done', { added: done.added, changed: done.changed }) }}
    </p>
    <template v-else>
      <p v-if="!checked" class="quiet">{{ t('venues.import.hint') }}</p>
      <UnitSelect v-model="id" :label="t('venues.fields.node')" :units="units" />
      <SystemSelect v-model="system" />
      <TableImport
        :table="table"
        :preview="checked?.preview"
        :title="t('venues.import.read', { added: checked?.added, changed: checked?.changed })"
        :confirm="t('venues.import.title')"
        :write="write"
      />
    </template>
    <button type="button" class="button bare" @click="emit('close')">{{ t('act.close') }}</button>
  </Sheet>
</template>
