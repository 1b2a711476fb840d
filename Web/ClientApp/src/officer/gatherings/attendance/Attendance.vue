<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import YearSelect from '@/member/gatherings/meetings/YearSelect.vue'
import { isAboveBranches } from '@/officer/gatherings/participation/rows'
import NodePicker from '@/officer/organisation/offices/NodePicker.vue'
import { useDeskNode } from '@/officer/organisation/offices/useDeskNode'
import { inRosterOrder } from '@/officer/organisation/members/order'
import { link } from '@/shared/api/http'
import type { GatheringType } from '@/shared/api/schema'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import PageTitle from '@/shared/pages/PageTitle.vue'
import Pending from '@/shared/pages/Pending.vue'
import { useSheet } from './useSheet'
import YearTable from './YearTable.vue'

/** People by meetings. It cannot be sorted: it is a record, not a ranking. */
const { t, term, count } = useFormat()
const desk = useDeskNode('branch', true)
const year = ref(Number(useRoute().query.year) || undefined)
const { sheet, items, next, refusal, load, more } = useSheet(desk.node, year)
const kind = ref<GatheringType | ''>('')
const kinds = computed(() => new Set(sheet.value?.meetings.map((it) => it.type)))
const meetings = computed(
  () => sheet.value?.meetings.filter((it) => !kind.value || it.type === kind.value) ?? [],
)
/** Names stay in each branch's table. A level above has only those who belong to it directly. */
const isAbove = computed(() =>
  desk.nodes.value?.some((it) => it.id === desk.node.value && isAboveBranches(it.kind)),
)
watch([desk.node, year], () => (kind.value = ''))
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
      <div class="row tools whole">
        <p v-if="items && meetings.length" class="small quiet">
          {{
            t('attendance.lead', {
              people: `${count(items.length)}${next ? '+' : ''}`,
              meetings: meetings.length,
            })
          }}
        </p>
        <NodePicker v-model="desk.node.value" :nodes="desk.nodes.value!" />
        <YearSelect :model-value="sheet.year" @update:model-value="year = $event" />
        <select
          v-if="kinds.size > 1"
          v-model="kind"
          class="input"
          :aria-label="t('attendance.kind')"
          data-testid="attendance-kind"
        >
          <option value="">{{ t('attendance.allKinds') }}</option>
          <option v-for="it in kinds" :key="it" :value="it">{{ term('type', it) }}</option>
        </select>
        <a
          v-if="sheet.meetings.length"
          class="button"
          :href="
            link('/api/nodes/{id}/attendance.xlsx', {
              id: desk.node.value,
              year: sheet.year,
              type: kind || undefined,
            })
          "
          download
          data-testid="attendance-export"
          >{{ t('attendance.export') }}</a
        >
      </div>
      <StateBlock v-if="isAbove" class="card" :text="t('attendance.above')" data-testid="attendance-above">
        <RouterLink
          class="button slim"
          :to="{ path: '/org/participation', query: { node: desk.node.value, year } }"
          >{{ t('nav.participation') }}</RouterLink
        >
      </StateBlock>
      <StateBlock v-else-if="!sheet.meetings.length" class="card" :text="t('attendance.none')">
        <RouterLink class="button slim" to="/org/late-entry">{{ t('attendance.enter') }}</RouterLink>
      </StateBlock>
      <template v-if="items && sheet.meetings.length">
        <YearTable :key="kind" class="whole" :rows="inRosterOrder(items, !!next)" :meetings="meetings" />
        <button v-if="next" type="button" class="button" @click="more">{{ t('act.more') }}</button>
      </template>
    </template>
  </div>
</template>

<style scoped>
.tools {
  align-items: end;
}
.tools > p {
  margin-right: auto;
}
.tools > :is(select, .button) {
  width: auto;
  max-width: 100%;
  padding-inline: 10px;
}
.page > .whole {
  max-width: none !important;
}
</style>
