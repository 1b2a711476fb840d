<script setup lang="ts">
import type { DeskNode } from '@/member/organisation/rights/api'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'

/** Chooses the organisation whose files are open, where there is a choice. */
defineProps<{ nodes: DeskNode[] }>()
const model = defineModel<string>({ required: true })
const { t, term } = useFormat()
</script>

<template>
  <Field v-if="nodes.length > 1" v-model="model" :label="t('offices.node')" optional testid="desk-node">
    <option v-for="it in nodes" :key="it.id" :value="it.id">
      {{ it.name }} · {{ term('kind', it.kind) }}
    </option>
  </Field>
</template>

<style scoped>
.field {
  max-width: 480px;
}
</style>
