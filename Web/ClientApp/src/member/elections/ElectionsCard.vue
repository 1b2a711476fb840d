<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { post } from '@/shared/api/http'
import type { ElectionsView } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import NumberField from './NumberField.vue'
import OverviewCard from './OverviewCard.vue'

const { view } = defineProps<{ view: ElectionsView }>()
const { t } = useFormat()
const router = useRouter()
const form = ref<{ seats: number; deputies: number; years: number }>()
const rows = computed(() =>
  view.elections.map((it) => ({
    to: `/elections/${it.id}`,
    what: it.nodeName,
    when: it.since,
    stage: t(`elections.stage.${it.stage}`),
    running: !['confirmed', 'cancelled'].includes(it.stage),
  })),
)
async function call() {
  const { id } = await post('/api/nodes/{id}/elections', form.value!, { id: view.node })
  await router.push(`/elections/${id}`)
}
</script>

<template>
  <OverviewCard
    :title="t('elections.one')"
    :lead="t('elections.lead')"
    :rows="rows"
    :start="view.mayCall && t('elections.call')"
    data-testid="elections"
    @start="form = { seats: view.maxSeats ? 3 : 0, deputies: 0, years: 3 }"
  >
    <FormSheet
      v-if="form"
      :title="t('elections.one')"
      :confirm="t('elections.call')"
      testid="election-call"
      :run="call"
      @close="form = undefined"
    >
      <p class="quiet">{{ t(view.maxSeats ? 'elections.withCommittee' : 'elections.direct') }}</p>
      <NumberField
        v-if="view.maxSeats"
        v-model="form.seats"
        :label="t('elections.size')"
        :min="3"
        :max="view.maxSeats"
      />
      <NumberField v-model="form.deputies" :label="t('elections.deputies')" :min="0" :max="2" />
      <NumberField v-model="form.years" :label="t('elections.term')" :min="1" :max="5" />
    </FormSheet>
  </OverviewCard>
</template>
