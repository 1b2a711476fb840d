<script setup lang="ts">
import { computed, ref } from 'vue'
import type { TransferMatch, TransferShare } from '@/shared/api/schema'
import { useMoney } from '@/member/dues/money'
import MoneyField from '@/member/dues/MoneyField.vue'
import SelectField from '@/member/dues/SelectField.vue'

/** Parts one payment between the people whose dues it is. */
const props = defineProps<{ line: TransferMatch; options: (readonly [string, string])[] }>()
const emit = defineEmits<{ split: [shares: TransferShare[]]; close: [] }>()
const { t, amount } = useMoney()
const parts = Math.max(2, props.line.candidates.length)
const rows = ref<{ member: string; fen?: number }[]>(
  props.line.shares?.map(({ member, fen }) => ({ member, fen })) ??
    Array.from({ length: parts }, (_, nth) => ({
      member: props.line.candidates[nth] ?? '',
      fen: props.line.fen % parts ? undefined : props.line.fen / parts,
    })),
)
const shares = computed(() =>
  rows.value.flatMap(({ member, fen }) => (member && fen ? [{ member, fen }] : [])),
)
const sum = computed(() => shares.value.reduce((all, it) => all + it.fen, 0))
const hasTried = ref(false)

function split() {
  hasTried.value = true
  if (sum.value === props.line.fen) emit('split', shares.value)
}
</script>

<template>
  <form class="stack" data-testid="transfer-shares" @submit.prevent="split">
    <div v-for="(it, nth) in rows" :key="nth" class="row">
      <SelectField
        v-model="it.member"
        :label="t('collection.whose')"
        :options="[['', t('collection.leaveOut')], ...options]"
      />
      <MoneyField v-model="it.fen" :label="t('collection.split.amount')" optional />
    </div>
    <p role="status" :class="hasTried && sum !== line.fen ? 'fault' : 'small quiet'">
      {{ t('collection.split.sum', { sum: amount(sum), all: amount(line.fen) }) }}
    </p>
    <div class="row">
      <button class="button soft slim" data-testid="transfer-shares-done">
        {{ t('collection.split.done') }}
      </button>
      <button type="button" class="button slim" @click="rows.push({ member: '' })">
        {{ t('collection.split.more') }}
      </button>
      <button type="button" class="button bare slim" @click="emit('close')">{{ t('act.close') }}</button>
    </div>
  </form>
</template>
