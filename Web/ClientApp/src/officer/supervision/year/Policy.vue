<script setup lang="ts">
import { computed, ref } from 'vue'
import Pending from '@/shared/pages/Pending.vue'
import { useFormat } from '@/shared/format/useFormat'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useGet } from '@/shared/reading/useGet'
import { useSession } from '@/shared/stores/session'
import type { OptionalPart } from '@/shared/api/schema'
import PolicySheet from './PolicySheet.vue'
import { FIGURES } from './cells'

/** The list of duties and its figures, in all versions. The root's secretary changes it. */
const { t, say, date } = useFormat()
const { data, refusal, load } = useGet('/api/duty-policy')
const versions = computed(() => [...(data.value?.versions ?? [])].reverse())
const changing = ref(false)
const RELIES_ON: Record<string, OptionalPart> = {
  dues: 'dues',
  evaluation: 'elections',
  election: 'elections',
}
const session = useSession()
</script>

<template>
  <div class="page narrow stack">
    <header>
      <PageTitle />
      <p class="quiet">{{ t('year.policy.lead') }}</p>
    </header>
    <Pending v-if="!data" :refusal="refusal" @retry="load" />
    <button
      v-else-if="data.mayChange"
      type="button"
      class="button"
      data-testid="duty-policy-change"
      @click="changing = true"
    >
      {{ t('year.policy.change') }}
    </button>
    <details v-for="(it, at) in versions" :key="it.version" class="card fold" :open="!at">
      <summary>{{ t('year.policy.since', { day: date(it.since), source: it.source }) }}</summary>
      <ul class="list">
        <li
          v-for="duty in it.duties.filter(({ id }) => session.has(RELIES_ON[id]))"
          :key="duty.id"
          class="spread"
        >
          <span>{{ say(duty) }}</span>
          <span class="small quiet">{{
            duty.measured
              ? t(`year.every.${duty.id === 'election' ? 'term' : duty.cycle}`)
              : t('year.state.unmeasured')
          }}</span>
        </li>
        <li v-for="(_, figure) in FIGURES" :key="figure" class="spread">
          <span class="small">{{ t(`year.policy.${figure}`) }}</span>
          <span>{{ it[figure] }}</span>
        </li>
      </ul>
    </details>
    <PolicySheet
      v-if="changing && versions[0]"
      :latest="versions[0]"
      :reload="load"
      @close="changing = false"
    />
  </div>
</template>

<style scoped>
li > :last-child {
  flex: none;
}
</style>
