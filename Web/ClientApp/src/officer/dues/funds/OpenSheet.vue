<script setup lang="ts">
import { reactive, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { BalanceLine } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { monthFromNow } from '@/member/dues/money'
import MoneyField from '@/member/dues/MoneyField.vue'
import MonthField from '@/member/dues/MonthField.vue'
import { SOURCES } from './entries'

const props = defineProps<{ id: string; units: BalanceLine[] }>()
const emit = defineEmits<{ close: [] }>()
const firstMonth = ref(monthFromNow())
const typed = reactive<Record<string, number | undefined>>({})

async function open() {
  const balances = props.units
    .flatMap(({ node }) => SOURCES.map((source) => ({ node, source, fen: typed[node + source] ?? 0 })))
    .filter((it) => it.fen)
  await post('/api/books/{id}', { firstMonth: firstMonth.value, balances }, { id: props.id })
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="$t('funds.open')"
    :confirm="$t('funds.open')"
    testid="books-open"
    :run="open"
    @close="emit('close')"
  >
    <MonthField v-model="firstMonth" :label="$t('dues.since')" :from="-24" :to="12" />
    <p class="small quiet">{{ $t('funds.openLine') }}</p>
    <details v-for="it in units" :key="it.node" class="fold" :open="it.node === id">
      <summary>{{ it.name }}</summary>
      <div class="stack">
        <MoneyField
          v-for="source in SOURCES"
          :key="source"
          v-model="typed[it.node + source]"
          :label="$t(`dues.sources.${source}`)"
          optional
        />
      </div>
    </details>
  </FormSheet>
</template>
