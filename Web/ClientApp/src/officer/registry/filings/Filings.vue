<script setup lang="ts">
import { link } from '@/shared/api/http'
import type { MonthFigure } from '@/shared/api/schema'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useGet } from '@/shared/reading/useGet'

/** What was filed with the officer's organisations: months as sums, and transfers. */
const FIGURES: readonly MonthFigure[] = [
  'days',
  'columns',
  'items',
  'reflections',
  'articles',
  'lessons',
  'suggestions',
  'spoke',
  'expected',
  'attended',
]
const { t, term, count, date, yearMonth } = useFormat()
const { data: page, refusal, load } = useGet('/api/filings')
</script>

<template>
  <div class="page with-side">
    <div class="stack">
      <PageTitle />
      <p class="quiet">{{ t('filings.lead') }}</p>
      <StateBlock
        v-if="refusal"
        class="card"
        :refusal="refusal"
        :retry="refusal.rule !== 'data.filings'"
        @retry="load"
      />
      <Loading v-else-if="!page" :rows="6" />
      <StateBlock v-else-if="!page.months.length" class="card" :text="t('filings.none')" />
      <section
        v-for="it in page?.months"
        :key="it.month + it.addressee"
        class="card stack"
        data-testid="filing-month"
      >
        <div class="spread">
          <h2>{{ yearMonth(it.month) }} · {{ it.addressee }}</h2>
          <a
            class="button slim"
            :href="link('/api/filings.xlsx', { month: it.month })"
            download
            data-testid="filing-export"
            >{{ t('filings.export') }}</a
          >
        </div>
        <template v-for="(sum, at) in it.sums" :key="sum.month">
          <p v-if="at" class="small quiet">
            {{ t('filings.adjusted', { month: yearMonth(sum.month), n: count(sum.members) }) }}
          </p>
          <p v-else class="small quiet">
            {{ t('filings.people', { n: count(sum.members) }) }}
            <template v-if="sum.disputed">
              · {{ t('filings.disputed', { n: count(sum.disputed) }) }}</template
            >
          </p>
          <dl class="sums">
            <div v-for="figure in FIGURES.filter((one) => !at || sum[one])" :key="figure">
              <dt class="small quiet">{{ t(`month.figures.${figure}`) }}</dt>
              <dd class="figure">{{ at && sum[figure] > 0 ? '+' : '' }}{{ count(sum[figure]) }}</dd>
            </div>
          </dl>
        </template>
        <details class="fold">
          <summary>{{ t('filings.hash') }}</summary>
          <code>{{ it.sha256 }}</code>
        </details>
      </section>
    </div>
    <section v-if="page" class="card stack">
      <h2>{{ t('filings.transfers') }}</h2>
      <p v-if="!page.transfers.length" class="quiet">{{ t('filings.noTransfers') }}</p>
      <template v-else>
        <table>
          <thead>
            <tr>
              <th>{{ t('filings.month') }}</th>
              <th class="number">{{ t('filings.in') }}</th>
              <th class="number">{{ t('filings.out') }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="it in page.sums" :key="it.month">
              <td>{{ yearMonth(it.month) }}</td>
              <td class="number">{{ count(it.in) }}</td>
              <td class="number">{{ count(it.out) }}</td>
            </tr>
          </tbody>
        </table>
        <ul class="list" data-testid="filing-transfers">
          <li v-for="(it, at) in page.transfers" :key="at">
            <p>{{ t('filings.line', { from: it.from, to: it.to }) }}</p>
            <p class="small quiet">
              {{ date(it.at) }} ·
              {{ it.category ? term('category', it.category) : t('filings.unit', { n: count(it.members) }) }}
            </p>
          </li>
        </ul>
      </template>
    </section>
  </div>
</template>

<style scoped src="@/shared/pages/table.css"></style>
<style scoped>
.sums {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(8rem, 1fr));
  gap: 12px;
}
.sums .figure {
  font-size: 1.1875rem;
}
code {
  overflow-wrap: anywhere;
}
</style>
