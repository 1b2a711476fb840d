<script setup lang="ts">
import type { MoneyDesk } from '@/shared/api/schema'
import DeskFrame from '@/officer/dues/funds/DeskFrame.vue'
import ImportBases from './ImportBases.vue'
import Payers from './Payers.vue'
import Sums from './Sums.vue'
import Worklist from './Worklist.vue'

function tabsOf(desk: MoneyDesk) {
  if (desk.merged) return []
  if (desk.finance) return ['worklist', 'payers', 'sums', 'arrears', 'import']
  return desk.leads ? ['worklist', 'sums', 'arrears'] : ['sums']
}
</script>

<template>
  <DeskFrame v-slot="{ desk, tab }" :title="$t('dues.title')" :tabs-of="tabsOf">
    <Worklist v-if="tab === 'worklist'" :desk="desk" />
    <Sums v-else-if="tab === 'sums'" :id="desk.id" />
    <ImportBases v-else-if="tab === 'import'" :id="desk.id" />
    <Payers v-else :key="tab" :desk="desk" :arrears="tab === 'arrears'" />
  </DeskFrame>
</template>
