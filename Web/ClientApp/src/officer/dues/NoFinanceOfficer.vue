<script setup lang="ts">
import { readOffices } from '@/member/organisation/rights/api'
import { useReader } from '@/shared/reading/useReader'

/** The first step towards dues in a new hub: only a finance officer sets the bases. */
const props = defineProps<{ id: string }>()
const { data } = useReader(() => readOffices(props.id), { key: () => props.id })
</script>

<template>
  <template v-if="data?.may.includes('finance') && !data.running.some((it) => it.role === 'finance')">
    <p class="quiet">{{ $t('funds.noFinance') }}</p>
    <RouterLink class="button slim" :to="`/org/offices?node=${id}&appoint=finance`">{{
      $t('funds.appointFinance')
    }}</RouterLink>
  </template>
</template>
