<script setup lang="ts">
import { computed, onMounted, ref, shallowRef } from 'vue'
import { readRolls } from '@/member/registry/data/api'
import type { RollNode } from '@/member/registry/data/api'
import { refusalOf } from '@/shared/api/refusal'
import type { Refusal } from '@/shared/api/wire'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useSession } from '@/shared/stores/session'

/** Tree and rolls as files. */
const { t } = useFormat()
const session = useSession()
const nodes = shallowRef<RollNode[]>()
const chosen = ref('')
const numbers = ref(false)
const refusal = ref<Refusal>()
const node = computed(() => nodes.value?.find((it) => it.id === chosen.value))
const tail = computed(() => (numbers.value && node.value?.numbers ? '?numbers=true' : ''))
const files = computed(() => [
  { key: 'book', to: `people.xlsx${tail.value}` },
  { key: 'people', to: `people.csv${tail.value}` },
  { key: 'organisations', to: 'organisations.csv' },
  ...(session.has('enterprises') ? [{ key: 'enterprises', to: 'enterprises.csv' }] : []),
])

async function load() {
  refusal.value = undefined
  try {
    nodes.value = (await readRolls()).nodes
    chosen.value = nodes.value[0]?.id ?? ''
  } catch (error) {
    refusal.value = refusalOf(error)
  }
}
onMounted(load)
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!nodes" :rows="4" />
    <section v-else class="card stack">
      <p class="quiet">{{ t('data.export.lead') }}</p>
      <div class="field">
        <label for="export-node">{{ t('data.export.node') }}</label>
        <select id="export-node" v-model="chosen" class="input" data-testid="export-node">
          <option v-for="it in nodes" :key="it.id" :value="it.id">{{ it.name }}</option>
        </select>
      </div>
      <label v-if="node?.numbers" class="check">
        <input v-model="numbers" type="checkbox" data-testid="export-numbers" />
        <span
          >{{ t('data.export.numbers') }}<br /><span class="small quiet">{{
            t('data.export.numbersNote')
          }}</span></span
        >
      </label>
      <a
        v-for="it in files"
        :key="it.key"
        class="button"
        :href="`/api/nodes/${chosen}/${it.to}`"
        download
        :data-testid="`export-${it.key}`"
        >{{ t(`data.export.${it.key}`) }}</a
      >
    </section>
  </div>
</template>

<style scoped>
.check {
  display: flex;
  gap: 10px;
  align-items: baseline;
  min-height: 44px;
}
.button {
  text-align: center;
}
</style>
