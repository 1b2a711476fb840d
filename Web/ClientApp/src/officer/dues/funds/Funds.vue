<script setup lang="ts">
import type { MoneyDesk } from '@/shared/api/schema'
import Balances from './Balances.vue'
import Closing from './Closing.vue'
import DeskFrame from './DeskFrame.vue'
import Entries from './Entries.vue'
import Statements from './Statements.vue'
import Vouchers from './Vouchers.vue'

const tabsOf = (desk: MoneyDesk) => [
  ...((desk.finance || desk.leads) && !desk.merged ? ['balances', 'entries'] : []),
  ...(desk.finance && desk.committee && desk.open ? ['vouchers', 'statements', 'closing'] : []),
]
</script>

<template>
  <DeskFrame v-slot="{ desk, tab }" :title="$t('funds.title')" :tabs-of="tabsOf">
    <Balances v-if="tab === 'balances'" :id="desk.id" />
    <Entries v-else-if="tab === 'entries'" :id="desk.id" :finance="desk.finance" />
    <Vouchers v-else-if="tab === 'vouchers'" :id="desk.id" />
    <Statements v-else-if="tab === 'statements'" :id="desk.id" />
    <Closing v-else :id="desk.id" />
  </DeskFrame>
</template>
