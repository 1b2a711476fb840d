<script setup lang="ts">
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { get } from '@/shared/api/http'
import StateBlock from '@/shared/components/StateBlock.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import Loaded from '@/member/dues/Loaded.vue'
import { useMoney } from '@/member/dues/money'
import SelectField from '@/member/dues/SelectField.vue'
import { useFigures } from '@/member/dues/useFigures'
import MonthsSheet from './MonthsSheet.vue'

/** Finds the organisation whose sheet the finance officer works on. */
const { t } = useMoney()
const [route, router] = [useRoute(), useRouter()]
const own = useFigures(() => get('/api/funds'), { kinds: ['funds'] })
const desks = computed(() => own.data?.desks.filter((it) => it.finance && !it.merged) ?? [])
const desk = computed(() => desks.value.find((it) => it.id === route.query.node) ?? desks.value[0])
</script>

<template>
  <MonthsSheet v-if="desk?.open" :id="desk.id" :key="desk.id">
    <SelectField
      v-if="desks.length > 1"
      :model-value="desk.id"
      :label="t('funds.columns.unit')"
      :options="desks.map((it) => [it.id, it.name] as const)"
      @update:model-value="router.replace({ query: { node: $event } })"
    />
  </MonthsSheet>
  <div v-else class="page narrow stack">
    <PageTitle />
    <Loaded v-slot="{ data }" :figures="own">
      <StateBlock v-if="desk" class="card" :text="t('funds.notOpen')">
        <RouterLink class="button" :to="`/org/funds?node=${desk.id}`">{{ t('funds.open') }}</RouterLink>
      </StateBlock>
      <StateBlock v-else class="card" :text="t(data.locked ? 'funds.locked' : 'collection.noDesk')" closed />
    </Loaded>
  </div>
</template>
