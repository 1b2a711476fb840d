<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { link, post } from '@/shared/api/http'
import type { SheetBranch } from '@/shared/api/schema'
import StateBlock from '@/shared/components/StateBlock.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import Loaded from '@/member/dues/Loaded.vue'
import { monthFromNow, useMoney } from '@/member/dues/money'
import MonthField from '@/member/dues/MonthField.vue'
import SelectField from '@/member/dues/SelectField.vue'
import { figuresOf } from '@/member/dues/useFigures'
import CollectForm from './CollectForm.vue'
import Collections from './Collections.vue'
import ImportTransfers from './ImportTransfers.vue'
import PaidUntilForm from './PaidUntilForm.vue'
import PeopleTable from './PeopleTable.vue'
import { countsOf, mayTick, type Task } from './sheet'

/** People by months. Each reading is a recorded look, so it follows the officer's own steps and no notices. */
const props = defineProps<{ id: string }>()
const { t, yearMonth } = useMoney()
const [node, month] = [ref(props.id), ref(monthFromNow())]
const task = ref<Task>('collect')
const importing = ref(false)
const ticked = ref<string[]>([])
const done = ref('')
const side = ref<HTMLElement>()
const branches = shallowRef<SheetBranch[]>([])
const sheet = figuresOf(
  async () => {
    const read = await post('/api/nodes/{id}/dues/sheet', { month: month.value }, { id: node.value })
    if (!branches.value.length) branches.value = read.branches
    return read
  },
  { key: () => [node.value, month.value] },
)
const chosen = computed(
  () => sheet.data?.people.filter((it) => ticked.value.includes(it.member) && mayTick(it, task.value)) ?? [],
)
watch(node, () => (ticked.value = []))
watch(task, () => (ticked.value = chosen.value.map((it) => it.member)))

async function finish(sentence: string) {
  await sheet.load()
  ticked.value = []
  importing.value = false
  done.value = sentence
}
</script>

<template>
  <div class="page with-side">
    <div class="stack">
      <header class="spread head">
        <div>
          <PageTitle />
          <p v-if="sheet.data && !sheet.data.tooMany" class="quiet" data-testid="sheet-counts">
            {{ yearMonth(sheet.data.month.slice(0, 7)) }} · {{ t('collection.counts', countsOf(sheet.data)) }}
          </p>
        </div>
        <div v-if="sheet.data?.people.length" class="row">
          <a
            class="button soft slim"
            :href="link('/api/nodes/{id}/dues/register.xlsx', { id: node, year: Number(month.slice(0, 4)) })"
            download
            data-testid="sheet-export"
            >{{ t('collection.export') }}</a
          >
          <button
            type="button"
            class="button slim"
            data-testid="sheet-import"
            @click="importing = !importing"
          >
            {{ t(importing ? 'collection.back' : 'collection.import') }}
          </button>
        </div>
      </header>
      <div v-if="!importing" class="filters">
        <slot />
        <SelectField
          v-if="branches.length > 1"
          v-model="node"
          :label="t('funds.show')"
          :options="branches.map((it) => [it.id, it.name] as const)"
        />
        <MonthField v-model="month" :label="t('collection.upTo')" :from="-24" :to="2" />
      </div>
      <Loaded v-slot="{ data }" :figures="sheet">
        <ImportTransfers v-if="importing" :id="node" :people="data.people" @done="finish" />
        <StateBlock
          v-else-if="!data.people.length"
          class="card"
          :text="t(data.tooMany ? 'collection.tooMany' : 'collection.nobody')"
        />
        <template v-else>
          <button
            type="button"
            class="button soft onward"
            data-testid="sheet-onward"
            @click="side?.scrollIntoView()"
          >
            {{ t('collection.onward', { n: chosen.length }) }}
          </button>
          <PeopleTable v-model="ticked" :sheet="data" :task="task" />
        </template>
        <p class="small quiet">{{ t('collection.lookLine') }}</p>
      </Loaded>
    </div>
    <div v-if="sheet.data" ref="side" class="stack side">
      <p v-if="done && !chosen.length" role="status" data-testid="sheet-done">{{ done }}</p>
      <section v-if="!importing && sheet.data.people.length" class="card stack">
        <div class="choices" role="radiogroup" :aria-label="t('collection.task')">
          <label v-for="it in ['collect', 'paidUntil'] as const" :key="it" class="choice">
            <input
              v-model="task"
              type="radio"
              name="task"
              :value="it"
              :data-testid="`sheet-task-${it}`"
            /><span>{{ t(`collection.tasks.${it}`) }}</span>
          </label>
        </div>
        <CollectForm
          v-if="task === 'collect'"
          :id="node"
          :people="chosen"
          @done="finish"
          @stale="sheet.load"
        />
        <PaidUntilForm v-else :id="node" :people="chosen" @done="finish" />
      </section>
      <Collections v-if="sheet.data.collections.length" :collections="sheet.data.collections" />
    </div>
  </div>
</template>

<style scoped>
.head {
  flex-wrap: wrap;
}
.filters {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(9rem, 1fr));
  gap: 12px;
}
@media (min-width: 1200px) {
  .onward {
    display: none;
  }
  .side {
    position: sticky;
    top: 0;
    align-self: start;
    max-height: 100vh;
    overflow-y: auto;
  }
}
</style>
