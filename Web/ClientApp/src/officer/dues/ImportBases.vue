<script setup lang="ts">
import { ref } from 'vue'
import { useMoney } from '@/member/dues/money'
import TableImport from '@/member/core/tables/TableImport.vue'
import { useTable } from '@/member/core/tables/useTable'
import { link, post } from '@/shared/api/http'

/** Bases from a payroll or a statement of dues. */
const props = defineProps<{ id: string }>()
const { t, amount } = useMoney()
const imported = ref<number>()
const table = useTable((body) => post('/api/nodes/{id}/dues/bases', body, { id: props.id }))
const checked = table.checked

async function write() {
  checked.value = await post('/api/nodes/{id}/dues/bases', table.body(), { id: props.id, write: true })
  if (!checked.value.imported) return
  imported.value = checked.value.people
  await table.take()
}
</script>

<template>
  <section class="card stack">
    <template v-if="!table.file.value">
      <p v-if="imported" role="status" data-testid="import-done">
        {{ t('funds.imported', { n: imported }) }}
      </p>
      <p>
        {{ t('funds.importLine') }}
        <a class="link" :href="link('/api/nodes/{id}/dues/template.xlsx', { id })" download>{{
          t('funds.template')
        }}</a>
      </p>
    </template>
    <TableImport
      :table="table"
      :preview="checked?.preview"
      :title="t('funds.checked', { n: checked?.people, amount: amount(checked?.fen ?? 0) })"
      :confirm="t('funds.tabs.import')"
      :write="write"
    />
  </section>
</template>
