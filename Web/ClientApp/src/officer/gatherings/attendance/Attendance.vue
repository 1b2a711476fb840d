<script setup lang="ts">
import { ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import YearSelect from '@/member/gatherings/meetings/YearSelect.vue'
import BackfillTag from '@/member/gatherings/minutes/BackfillTag.vue'
import NodePicker from '@/officer/organisation/offices/NodePicker.vue'
import { useDeskNode } from '@/officer/organisation/offices/useDeskNode'
import { inRosterOrder } from '@/officer/organisation/members/order'
import { link } from '@/shared/api/http'
import type { YearMark } from '@/shared/api/schema'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import PageTitle from '@/shared/pages/PageTitle.vue'
import Pending from '@/shared/pages/Pending.vue'
import { nameOf } from '@/shared/pages/people'
import { useSheet } from './useSheet'

/** People by meetings. It cannot be sorted, and sums up nobody's absences: it is a record, not a ranking. */
const MARKS: YearMark[] = ['present', 'excused', 'caughtUp', 'absent', 'notJoined']
const { t, dayOnly, count } = useFormat()
const desk = useDeskNode('branch', true)
const year = ref(Number(useRoute().query.year) || undefined)
const { sheet, items, next, refusal, load, more } = useSheet(desk.node, year)
// The latest meetings are at the right.
const table = ref<HTMLElement>()
watch([table, sheet], ([it]) => it?.scrollTo(it.scrollWidth, 0), { flush: 'post' })
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <Pending
      v-if="!sheet || refusal"
      :refusal="desk.refusal.value ?? refusal"
      @retry="desk.load().then(load)"
    />
    <template v-else>
      <div class="row tools">
        <NodePicker v-model="desk.node.value" :nodes="desk.nodes.value!" />
        <YearSelect :model-value="sheet.year" @update:model-value="year = $event" />
        <a
          v-if="sheet.meetings.length"
          class="button"
          :href="link('/api/nodes/{id}/attendance.xlsx', { id: desk.node.value, year: sheet.year })"
          download
          data-testid="attendance-export"
          >{{ t('attendance.export') }}</a
        >
      </div>
      <StateBlock v-if="!sheet.meetings.length" class="card" :text="t('attendance.none')">
        <RouterLink class="button slim" to="/org/late-entry">{{ t('attendance.enter') }}</RouterLink>
      </StateBlock>
      <template v-else-if="items">
        <p class="small quiet">
          {{
            t('attendance.lead', {
              people: `${count(items.length)}${next ? '+' : ''}`,
              meetings: sheet.meetings.length,
            })
          }}
        </p>
        <p class="row tiny quiet" aria-hidden="true">
          <span v-for="it in MARKS" :key="it"
            ><b :class="it">{{ t(`attendance.signs.${it}`) }}</b> {{ t(`meetings.marks.${it}`) }}</span
          >
          <span><b>?</b> {{ t('common.disputed') }}</span>
        </p>
        <div ref="table" class="wide" role="region" tabindex="0" :aria-label="sheet.name">
          <table data-testid="attendance-table">
            <thead>
              <tr>
                <th scope="col">{{ t('attendance.name') }}</th>
                <th v-for="it in sheet.meetings" :key="it.id" scope="col">
                  <RouterLink :to="`/minutes/${it.id}`" :title="it.topic">
                    {{ dayOnly(it.at) }}<span class="quiet">{{ $t(`terms.type.${it.type}`) }}</span>
                    <BackfillTag :note="it.backfill" />
                  </RouterLink>
                </th>
              </tr>
            </thead>
            <tbody>
              <tr v-for="row in inRosterOrder(items, !!next)" :key="row.member">
                <th scope="row">{{ nameOf(row) || t('common.withheld') }}</th>
                <td v-for="{ id } in sheet.meetings" :key="id">
                  <b v-if="row.marks[id]" :class="row.marks[id]" aria-hidden="true"
                    >{{ t(`attendance.signs.${row.marks[id]}`) }}{{ row.disputed.includes(id) ? '?' : '' }}</b
                  >
                  <span v-if="row.unrecorded?.includes(id)" class="tiny quiet">{{
                    t('attendance.unrecorded')
                  }}</span>
                  <span v-else class="sr-only"
                    >{{ t(row.marks[id] ? `meetings.marks.${row.marks[id]}` : 'attendance.notExpected') }}
                    {{ row.disputed.includes(id) ? t('common.disputed') : '' }}</span
                  >
                </td>
              </tr>
            </tbody>
          </table>
        </div>
        <button v-if="next" type="button" class="button" @click="more">{{ t('act.more') }}</button>
      </template>
    </template>
  </div>
</template>

<style scoped>
.tools {
  align-items: end;
}
.page > .wide {
  position: relative;
  max-width: none !important;
  overflow-x: auto;
}
table {
  border-collapse: collapse;
  background: var(--surface);
}
th,
td {
  padding: 6px 8px;
  border-bottom: 1px solid var(--line);
  font-weight: 400;
  text-align: center;
  white-space: nowrap;
}
tr > :first-child {
  position: sticky;
  left: 0;
  background: var(--surface);
  text-align: left;
}
thead a {
  display: grid;
  font-size: 0.8125rem;
  text-decoration: none;
}
.present {
  color: var(--pine);
}
</style>
