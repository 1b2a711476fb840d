<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get } from '@/shared/api/http'
import type { BalanceLine, FundSource } from '@/shared/api/schema'
import FactList from '@/member/dues/FactList.vue'
import Loaded from '@/member/dues/Loaded.vue'
import { figure, useMoney, yuan } from '@/member/dues/money'
import SelectField from '@/member/dues/SelectField.vue'
import { useFigures } from '@/member/dues/useFigures'
import ConcernRow from '@/member/now/ConcernRow.vue'
import { SOURCES, type Draft } from './entries'
import EntrySheet from './EntrySheet.vue'
import FigureTable from './FigureTable.vue'
import GiftsSheet from './GiftsSheet.vue'
import OpeningSheet from './OpeningSheet.vue'
import OpenSheet from './OpenSheet.vue'

/** The balances of the officer's organisation or of one below it, and what can be done with them. */
const props = defineProps<{ id: string }>()
const { t, amount, date } = useMoney()
const node = ref(props.id)
const funds = useFigures(() => get('/api/nodes/{id}/funds', { id: node.value }), { key: () => node.value })
const units = ref<BalanceLine[]>([])
watch(
  () => funds.data,
  (it) => it?.desk.id === props.id && (units.value = it.balances),
)
const draft = ref<Draft>()
const opening = ref(false)
const correcting = ref(false)
const showsGifts = ref(false)

const kinds = computed(() => {
  const { finance, leads, committee } = funds.data!.desk
  const { hasAbove, hasBelow } = funds.data!
  const may = {
    spend: finance || leads,
    income: finance,
    ask: hasAbove && (finance || leads),
    allocate: committee && hasBelow && (finance || leads),
    return: committee && hasBelow && finance,
    wages: committee && finance,
    handover: finance,
  }
  return (Object.keys(may) as (keyof typeof may)[]).filter((it) => may[it])
})

/** Money that has to go somewhere. */
const chores = computed(() => {
  const { cash, books, desk } = funds.data!
  const centre = books?.accounts.find((it) => it.account === 'heldForCentre')?.fen
  const all: [line: string, Draft][] = cash.map((it) => [
    t('funds.cashAt', { name: it.name }),
    { node: it.node, kind: 'deposit', fen: it.fen },
  ])
  for (const { node: target, name, source, fen } of books?.debts ?? [])
    all.push([t('funds.heldFor', { name }), { node: desk.id, kind: 'settle', target, source, fen }])
  if (centre) all.push([t('funds.gifts'), { node: desk.id, kind: 'centre', fen: centre }])
  if (books?.remittance) {
    const { year, due, fen } = books.remittance
    all.push([t('funds.remitBy', { year, t: date(due) }), { node: desk.id, kind: 'remit', year, fen }])
  }
  return all
})

/** Most branches hold nothing, and their zeros would bury the few that do. */
const funded = computed(() =>
  funds.data!.balances.slice(1).filter((line) => line.rough || SOURCES.some((it) => line[it] !== 0)),
)

function shown(line: BalanceLine, source: FundSource) {
  const fen = line[source]
  return fen === undefined ? '—' : figure(fen, source === 'dues' && line.rough)
}

/** Why the dues of these lines are missing or rough, each reason once. */
const notesOn = (lines: BalanceLine[]) =>
  new Set(
    lines
      .filter((it) => it.dues === undefined || it.rough)
      .map((it) => t(`dues.report.${it.batched ? 'batched' : it.rough ? 'remitted' : 'withheld'}`)),
  )
</script>

<template>
  <SelectField
    v-if="units.length > 1"
    v-model="node"
    :label="t('funds.whose')"
    :options="units.map((it) => [it.node, it.name] as const)"
  />
  <Loaded v-slot="{ data }" :figures="funds" timed>
    <template v-if="data.desk.open">
      <section class="card stack" data-testid="funds-balances">
        <FactList :rows="SOURCES.map((it) => [t(`dues.sources.${it}`), shown(data.balances[0]!, it)])" />
        <p v-for="it in notesOn(data.balances.slice(0, 1))" :key="it" class="small quiet">{{ it }}</p>
        <p v-if="!data.desk.committee" class="small quiet">{{ t('dues.report.branch') }}</p>
        <p
          v-if="data.preTaxLimit"
          class="small"
          :class="data.preTaxUsed > data.preTaxLimit ? 'fault' : 'quiet'"
        >
          {{ t('funds.preTax', { used: amount(data.preTaxUsed), limit: amount(data.preTaxLimit) }) }}
        </p>
      </section>
      <div class="row">
        <button
          v-for="kind in kinds"
          :key="kind"
          type="button"
          class="button slim"
          :data-testid="`funds-${kind}`"
          @click="draft = { node: data.desk.id, kind }"
        >
          {{ t(`funds.kinds.${kind}`) }}
        </button>
        <button
          v-if="data.books && !data.desk.merged"
          type="button"
          class="button slim"
          data-testid="funds-opening"
          @click="correcting = true"
        >
          {{ t('funds.opening.title') }}
        </button>
        <RouterLink class="button slim" :to="`/branch/funds?node=${data.desk.id}`">{{
          t('funds.report')
        }}</RouterLink>
      </div>
      <ul v-if="chores.length" class="card list">
        <ConcernRow v-for="([line, it], index) in chores" :key="index" :what="amount(it.fen!)" :line="line">
          <div class="stack acts">
            <button v-if="it.kind === 'centre'" type="button" class="button slim" @click="showsGifts = true">
              {{ t('funds.givers') }}
            </button>
            <button type="button" class="button slim" @click="draft = it">
              {{ t(`funds.kinds.${it.kind}`) }}
            </button>
          </div>
        </ConcernRow>
      </ul>
      <section v-if="data.allocations.length" class="card stack">
        <h2>{{ t('funds.allocations') }}</h2>
        <ul class="list">
          <ConcernRow
            v-for="it in data.allocations"
            :key="it.id"
            :what="`${it.name} · ${it.memo}`"
            :line="t('funds.allocation', { all: yuan(it.fen), spent: yuan(it.spent), left: yuan(it.left) })"
          >
            <button
              v-if="it.left && it.target === data.desk.id && kinds.length"
              type="button"
              class="button slim"
              @click="
                draft = {
                  node: it.target,
                  kind: 'spend',
                  subject: it.id,
                  source: it.source,
                  account: it.account,
                }
              "
            >
              {{ t('funds.kinds.spend') }}
            </button>
          </ConcernRow>
        </ul>
      </section>
    </template>
    <button
      v-else-if="data.desk.finance && data.desk.committee"
      type="button"
      class="button primary"
      @click="opening = true"
    >
      {{ t('funds.open') }}
    </button>
    <p v-for="it in notesOn(funded)" :key="it" class="small quiet">{{ it }}</p>
    <FigureTable
      v-if="funded.length"
      class="card"
      :words="['unit']"
      :numbers="[...SOURCES]"
      :rows="funded.map((line) => [line.name, ...SOURCES.map((it) => shown(line, it))])"
    />
    <p v-if="data.balances.length - 1 > funded.length" class="small quiet">
      {{ t('funds.unfunded', { n: data.balances.length - 1 - funded.length }) }}
    </p>
    <EntrySheet v-if="draft" :draft="draft" :below="data.balances.slice(1)" @close="draft = undefined" />
    <OpeningSheet
      v-if="correcting && data.books"
      :id="data.desk.id"
      :units="data.balances.filter((it) => !it.ownBooks)"
      :booked="data.books.opening"
      @close="correcting = false"
    />
    <GiftsSheet v-if="showsGifts" :id="data.desk.id" @close="showsGifts = false" />
    <OpenSheet
      v-if="opening"
      :id="data.desk.id"
      :units="data.balances.filter((it) => !it.ownBooks)"
      @close="opening = false"
    />
  </Loaded>
</template>

<style scoped>
.acts {
  flex: none;
}
</style>
