<script setup lang="ts">
import { reactive, watch } from 'vue'
import type { AccountRule } from '@/shared/api/schema'
import { accountsOf } from '@/officer/funds/entries'

/** The chart of accounts in a new policy. The model holds only what differs from the standard chart. */
const rules = defineModel<AccountRule[]>()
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
watch(rows, () => (rules.value = rows.filter((it) => it.name || it.closed)))
</script>

<template>
  <details class="fold">
    <summary>{{ $t('funds.policy.accounts') }}</summary>
    <div class="stack">
      <p class="small quiet">{{ $t('funds.policy.accountsLine') }}</p>
      <div
        v-for="it in rows"
        :key="it.account"
        class="account"
        role="group"
        :aria-label="$t(`dues.accounts.${it.account}`)"
      >
        <label class="field">
          <span>{{ $t(`dues.accounts.${it.account}`) }}</span>
          <input v-model.trim="it.name" class="input" autocomplete="off" />
        </label>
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
