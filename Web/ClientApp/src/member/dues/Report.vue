<script setup lang="ts">
import { ref } from 'vue'
import { useRoute } from 'vue-router'
import { get, link, post } from '@/shared/api/http'
import type { SourceReport } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { useSession } from '@/shared/stores/session'
import PageTitle from '@/shared/pages/PageTitle.vue'
import Loaded from './Loaded.vue'
import { figure, useMoney } from './money'
import SelectField from './SelectField.vue'
import { useFigures } from './useFigures'

/** 党费公开: a year of each source, without names. Printed, it is the A4 report. */
const { t, date, accountName } = useMoney()
const id = String(useRoute().query.node ?? useSession().me?.branch)
const year = ref<number>()
const report = useFigures(() => get('/api/nodes/{id}/funds/report', { id, year: year.value }), {
  key: () => year.value,
})
const print = () => window.print()
const { busy, refusal, submit } = useCommand(async () => {
  await post('/api/nodes/{id}/funds/entries', { kind: 'present', year: report.data?.year }, { id })
  await report.load()
})

const isUsed = (it: SourceReport) => it.opening || it.incomes.length || it.uses.length || it.rough
function rowsOf(source: SourceReport) {
  const { rough } = source
  const total = (key: 'opening' | 'income' | 'use' | 'closing') => ({
    name: t(`dues.report.${key}`),
    text: figure(source[key], key === 'closing' ? !!rough : rough?.[key]),
    part: false,
  })
  const parts = (sums: SourceReport['uses']) =>
    sums.map((it) => ({
      name: accountName(it.account, report.data?.accounts),
      text: figure(it.fen, rough?.accounts.includes(it.account)),
      part: true,
    }))
  return [
    total('opening'),
    total('income'),
    ...parts(source.incomes),
    total('use'),
    ...parts(source.uses),
    total('closing'),
  ]
}
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <Loaded v-slot="{ data }" :figures="report">
      <StateBlock v-if="!data.reports.length" class="card" :text="t('dues.report.none')" />
      <template v-else>
        <SelectField
          v-if="data.years.length > 1"
          class="screen"
          :model-value="data.year"
          :label="t('dues.year')"
          :options="data.years.map((it) => [it, `${it}`] as const)"
          @update:model-value="year = $event"
        />
        <p class="quiet">
          {{
            t(`dues.report.${data.presentedAt ? 'presented' : data.closed ? 'presentBy' : 'open'}`, {
              year: data.year,
              t: date(data.presentedAt ?? data.presentBy),
            })
          }}
        </p>
        <section v-for="it in data.reports" :key="it.node" class="card stack" data-testid="funds-report">
          <h2>{{ it.name }}</h2>
          <p>{{ t('dues.report.paid', { paid: it.paid, n: it.members }) }}</p>
          <p v-if="!it.committee" class="small quiet">{{ t('dues.report.branch') }}</p>
          <p v-else-if="it.withheld" class="small quiet">{{ t('dues.report.withheld') }}</p>
          <p v-else-if="it.sources.some((one) => one.rough)" class="small quiet">
            {{ t(`dues.report.${it.batched ? 'batched' : 'remitted'}`) }}
          </p>
          <table v-for="source in it.sources.filter(isUsed)" :key="source.source">
            <thead>
              <tr>
                <th scope="col">
                  <b>{{ t(`dues.sources.${source.source}`) }}</b>
                </th>
                <th scope="col" class="number">{{ t('dues.unit') }}</th>
              </tr>
            </thead>
            <tbody>
              <tr
                v-for="(row, index) in rowsOf(source)"
                :key="index"
                :class="{ 'part small quiet': row.part }"
              >
                <th scope="row">{{ row.name }}</th>
                <td class="number">{{ row.text }}</td>
              </tr>
            </tbody>
          </table>
          <p v-if="!it.sources.every(isUsed)" class="small quiet">
            {{
              t('dues.report.unused', {
                names: it.sources
                  .filter((one) => !isUsed(one))
                  .map((one) => t(`dues.sources.${one.source}`))
                  .join(t('waiting.comma')),
              })
            }}
          </p>
        </section>
        <footer class="signatures">
          <span v-for="it in ['made', 'checked', 'secretary']" :key="it">{{ t(`dues.report.${it}`) }}</span>
        </footer>
        <RefusalNote :refusal="refusal" />
        <div class="row screen">
          <button
            v-if="data.mayPresent"
            type="button"
            class="button primary"
            :aria-busy="busy"
            @click="submit"
          >
            {{ t('dues.report.present') }}
          </button>
          <button type="button" class="button" @click="print">{{ t('dues.print') }}</button>
          <a
            class="button"
            :href="link('/api/nodes/{id}/funds/report.xlsx', { id, year: data.year })"
            download
            >{{ t('dues.export') }}</a
          >
        </div>
      </template>
    </Loaded>
  </div>
</template>

<style scoped src="@/shared/pages/table.css"></style>
<style scoped src="./print.css"></style>

<style scoped>
.part > * {
  padding-top: 0;
  padding-left: 16px;
  border: 0;
}
tbody tr:last-child > * {
  font-weight: 600;
}
/* A branch's and its committee's year fit on one sheet, and the signatures never stand on a sheet of their own. */
@media print {
  .page,
  .card {
    padding: 0;
    background: none;
    box-shadow: none;
  }
  th,
  td {
    padding-block: 2px;
    line-height: 1.35;
  }
  .signatures {
    break-before: avoid;
  }
}
</style>
