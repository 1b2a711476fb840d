<script setup lang="ts">
import { computed, reactive } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { post } from '@/shared/api/http'
import type { BalanceLine, NodeAmount } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useMoney } from '@/member/dues/money'
import MoneyField from '@/member/dues/MoneyField.vue'
import SelectField from '@/member/dues/SelectField.vue'
import Field from '@/shared/forms/Field.vue'
import { SOURCES } from './entries'

/** Puts one opening balance right. `booked` holds them as they stand. */
const props = defineProps<{ id: string; units: BalanceLine[]; booked: NodeAmount[] }>()
const emit = defineEmits<{ close: [] }>()
const { t, amount, options } = useMoney()
const [route, router] = [useRoute(), useRouter()]
const form = reactive<{ node: string; source: NodeAmount['source']; fen?: number; memo: string }>({
  node: props.id,
  source: 'dues',
  memo: '',
})
const now = computed(() => props.booked.find((it) => it.node === form.node && it.source === form.source))

async function save() {
  const { node, ...right } = form
  await post('/api/nodes/{id}/funds/entries', { kind: 'adjust', account: 'surplus', ...right }, { id: node })
  emit('close')
  await router.push({ path: '/org/funds', query: { node: route.query.node, tab: 'entries' } })
}
</script>

<template>
  <FormSheet
    :title="t('funds.opening.title')"
    :confirm="t('funds.sendToSign')"
    testid="opening-save"
    :run="save"
    @close="emit('close')"
  >
    <SelectField
      v-if="units.length > 1"
      v-model="form.node"
      :label="t('funds.whose')"
      :options="units.map((it) => [it.node, it.name] as const)"
    />
    <SelectField
      v-model="form.source"
      :label="t('funds.columns.source')"
      :options="options('dues.sources', SOURCES)"
    />
    <p>{{ t('funds.opening.booked', { amount: amount(now?.fen ?? 0) }) }}</p>
    <MoneyField v-model="form.fen" :label="t('funds.opening.right')" />
    <Field v-model="form.memo" :label="t('dues.reason')" limit="MakeFundEntry.memo" />
    <p class="small quiet">{{ t('funds.opening.line') }}</p>
  </FormSheet>
</template>
