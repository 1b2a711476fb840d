<script setup lang="ts">
import type { DeskNode } from '@/member/organisation/rights/api'
import { useFormat } from '@/shared/format/useFormat'

/** Chooses the organisation whose files are open, where there is a choice. */
defineProps<{ nodes: DeskNode[] }>()
const model = defineModel<string>({ required: true })
const { t, term } = useFormat()
</script>

<template>
  <div v-if="nodes.length > 1" class="field">
    <label for="desk-node">{{ t('offices.node') }}</label>
    <select id="desk-node" v-model="model" class="input" data-testid="desk-node">
      <option v-for="it in nodes" :key="it.id" :value="it.id">
        {{ it.name }} · {{ term('kind', it.kind) }}
      </option>
    </select>
  </div>
</template>

<style scoped>
.field {
  max-width: 480px;
}
</style>
