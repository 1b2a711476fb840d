<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/shared/api/http'
import { percent } from '@/shared/format/percent'
import { useFormat } from '@/shared/format/useFormat'
import Figure from '@/shared/pages/Figure.vue'
import Paging from './Paging.vue'
import Stale from '@/shared/pages/Stale.vue'
import { factsOf, isStated, partsOf } from './facts'
import { useRecord } from './useRecords'

/** What one figure is added up from, in tree order and never by size. */
const props = defineProps<{ node: string; period: string; figure: string }>()
const { t, count } = useFormat()
const offset = ref(0)
const { data, refusal, load } = useRecord(
  () =>
    get('/api/nodes/{id}/figures/parts', {
      id: props.node,
      period: props.period,
      figure: props.figure,
      offset: offset.value,
    }),
  () => `${offset.value}`,
)
</script>

<template>
  <Stale :as-of="data?.asOf" :refusal="refusal" @retry="load" />
  <section v-if="data" class="card main stack" data-testid="figure-parts">
    <h2>{{ data.name }}</h2>
    <Figure :ratio="data.total" :as-of="data.asOf" />
    <p v-if="isStated(figure)" class="small quiet">{{ t('records.figures.private') }}</p>
    <RouterLink v-else class="button" :to="factsOf(node, period, figure)">{{
      t('records.figures.facts')
    }}</RouterLink>
    <table v-if="data.parts.length">
      <caption class="sr-only">
        {{ t('records.figures.below') }}
      </caption>
      <tbody>
        <tr v-for="it in data.parts" :key="it.node">
          <th scope="row">
            <RouterLink class="link" :to="partsOf(it.node, period, figure)">{{ it.name }}</RouterLink>
          </th>
          <td class="number quiet">{{ count(it.ratio.numerator) }}/{{ count(it.ratio.denominator) }}</td>
          <td class="number">{{ percent(it.ratio.tenths) }}</td>
        </tr>
      </tbody>
    </table>
    <Paging v-model="offset" :more="data.more" />
  </section>
</template>

<style scoped src="@/shared/pages/table.css" />
