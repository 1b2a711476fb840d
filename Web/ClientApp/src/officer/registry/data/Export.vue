<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { readRolls } from '@/member/registry/data/api'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useReader } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'

/** Tree and rolls as files. */
const { t } = useFormat()
const session = useSession()
const chosen = ref('')
const numbers = ref(false)
const node = computed(() => nodes.value?.find((it) => it.id === chosen.value))
const tail = computed(() => (numbers.value && node.value?.numbers ? '?numbers=true' : ''))
const files = computed(() => [
  { key: 'book', to: `people.xlsx${tail.value}` },
  { key: 'people', to: `people.csv${tail.value}` },
  { key: 'organisations', to: 'organisations.csv' },
  ...(session.has('enterprises') ? [{ key: 'enterprises', to: 'enterprises.csv' }] : []),
])

const { data: nodes, refusal, load } = useReader(async () => (await readRolls()).nodes)
watch(nodes, (all) => (chosen.value = all?.[0]?.id ?? ''))
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!nodes" :rows="4" />
    <section v-else class="card stack">
      <p class="quiet">{{ t('data.export.lead') }}</p>
      <Field v-model="chosen" :label="t('data.export.node')" optional testid="export-node">
        <option v-for="it in nodes" :key="it.id" :value="it.id">{{ it.name }}</option>
      </Field>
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
