<script setup lang="ts">
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import NodePicker from '@/officer/organisation/offices/NodePicker.vue'
import { useDeskNode } from '@/officer/organisation/offices/useDeskNode'
import { periodOf, today } from '@/officer/supervision/records/periods'
import { useQuery } from '@/officer/supervision/records/useRecords'
import { get, link } from '@/shared/api/http'
import { closingYear } from '@/shared/format/closingYear'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import Pending from '@/shared/pages/Pending.vue'
import { useReader } from '@/shared/reading/useReader'
import Gaps from './Gaps.vue'
import Pack from './Pack.vue'

/** 支部工作手册: the period, what is missing, and the file. Above the branches, the zip of theirs. */
const { t, count } = useFormat()
const [route, router, desk] = [useRoute(), useRouter(), useDeskNode(undefined, true)]
const years = [
  ...new Set([`${closingYear(today())}`, ...[0, -1, -2].map((later) => periodOf('year', later))]),
]
const from = useQuery('from', () => `${years[0]}-01-01`)
const to = useQuery('to', () => `${years[0]}-12-31`)
// A branch far below is not among the desk's, and comes by its link.
const id = computed({
  get: () => String(route.query.node ?? desk.node.value),
  set: (node: string) => (desk.node.value = node),
})
const asked = computed(() => ({ id: id.value, from: from.value || undefined, to: to.value || undefined }))
const { data, refusal, load } = useReader(
  async () => (id.value ? get('/api/nodes/{id}/handbook', asked.value) : undefined),
  { key: () => asked.value },
)
const isYear = (year: string) => from.value === `${year}-01-01` && to.value === `${year}-12-31`
const choose = (year: string) =>
  router.replace({ query: { ...route.query, from: `${year}-01-01`, to: `${year}-12-31` } })
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <NodePicker v-if="desk.nodes.value?.some((it) => it.id === id)" v-model="id" :nodes="desk.nodes.value" />
    <div class="choices" role="group" :aria-label="t('handbook.year')">
      <label v-for="year in years" :key="year" class="choice">
        <input type="radio" name="year" :checked="isYear(year)" @change="choose(year)" />
        <span>{{ t('handbook.period.12', { year }) }}</span>
      </label>
    </div>
    <div class="days">
      <Field
        :model-value="from"
        :label="t('handbook.from')"
        optional
        type="date"
        testid="handbook-from"
        @change="from = $event.target.value"
      />
      <Field
        :model-value="to"
        :label="t('handbook.to')"
        optional
        type="date"
        testid="handbook-to"
        @change="to = $event.target.value"
      />
    </div>
    <Pending v-if="!data || refusal" :refusal="refusal ?? desk.refusal.value" @retry="load" />
    <Pack v-else-if="data.branches !== undefined" :key="data.node" :view="data" />
    <template v-else>
      <section class="card stack">
        <h2>{{ data.name }}</h2>
        <p data-testid="handbook-records">
          {{ t('handbook.holds', { n: count(data.records), backfilled: count(data.backfilled) }) }}
          {{ t(data.gaps.length ? 'handbook.lacks' : 'handbook.whole', { n: count(data.gaps.length) }) }}
        </p>
        <p>
          <a
            class="button primary"
            :href="link('/api/nodes/{id}/handbook.docx', asked)"
            download
            data-testid="handbook-download"
            >{{ t('handbook.download') }}</a
          >
        </p>
        <p class="small quiet">{{ t('handbook.parts') }}</p>
        <p class="small quiet">{{ t('handbook.pageNumbers') }}</p>
      </section>
      <section v-if="data.gaps.length" class="card stack">
        <h2>{{ t('handbook.missing') }}</h2>
        <Gaps :view="data" />
      </section>
    </template>
  </div>
</template>

<style scoped>
.days {
  display: flex;
  flex-wrap: wrap;
  gap: 12px;
}
</style>
