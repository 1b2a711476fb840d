<script setup lang="ts">
import { computed, reactive, watch } from 'vue'
import type { AccountRule } from '@/shared/api/schema'
import { useMoney } from '@/member/dues/money'
import { accountsOf, ADDED_INCOMES, ADDED_USES, isAdded } from '@/officer/dues/funds/entries'
import Field from '@/shared/forms/Field.vue'

/** The chart of accounts in a new policy. The model holds only what differs from the standard chart. */
const rules = defineModel<AccountRule[]>()
const { accountName } = useMoney()
const CHOSEN = [...accountsOf('income', 'company'), ...accountsOf('spend', 'company')]
const AUTOMATIC = [
  'dues',
  'fromBelow',
  'remitted',
  'granted',
  'cash',
  'bank',
  'clearing',
  'inTransit',
  'heldForPayer',
  'heldForBooks',
  'heldForCentre',
  'unconfirmed',
  'surplus',
] as const
const rows = reactive(
  [...CHOSEN, ...AUTOMATIC].map((account) => ({
    account,
    name: '',
    closed: false,
    ...rules.value?.find((it) => it.account === account),
  })),
)
// Of the free places, only the next one of each kind is offered.
const shown = computed(() => {
  const free = rows.filter((it) => isAdded(it.account) && !it.name)
  const next = [ADDED_INCOMES, ADDED_USES].map((kind) => free.find((it) => kind.includes(it.account)))
  return rows.filter((it) => !free.includes(it) || next.includes(it))
})
watch(rows, () => (rules.value = rows.filter((it) => it.name || it.closed)))
</script>

<template>
  <details class="fold">
    <summary>{{ $t('funds.policy.accounts') }}</summary>
    <div class="stack">
      <p class="small quiet">{{ $t('funds.policy.accountsLine') }}</p>
      <div
        v-for="it in shown"
        :key="it.account"
        class="account"
        role="group"
        :aria-label="accountName(it.account)"
      >
        <Field v-model="it.name" :label="accountName(it.account)" limit="AccountRule.name" optional />
        <label v-if="CHOSEN.includes(it.account)" class="choice">
          <input v-model="it.closed" type="checkbox" /><span>{{ $t('funds.policy.closed') }}</span>
        </label>
      </div>
    </div>
  </details>
</template>

<style scoped>
.account {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  align-items: end;
  gap: 12px;
}
</style>
