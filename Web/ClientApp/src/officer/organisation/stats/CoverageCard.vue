<script setup lang="ts">
import { computed } from 'vue'
import type { Coverage } from './api'
import { useFormat } from '@/shared/format/useFormat'
import { useSession } from '@/shared/stores/session'

/** Organisations as a sum that anyone can check; seats beside it, never in it. */
const props = defineProps<{ coverage: Coverage; node: string }>()
const { t, count } = useFormat()
const session = useSession()
const sum = computed(() => {
  const it = props.coverage.organisations
  return t('stats.sum', {
    total: count(it.organisations),
    committees: count(it.committees),
    generals: count(it.generalBranches),
    branches: count(it.branches),
    joint: count(it.jointBranches),
  })
})
</script>

<template>
  <section class="card stack" data-testid="stats-coverage">
    <h2>{{ t('stats.coverage') }}</h2>
    <p data-testid="stats-sum">{{ sum }}</p>
    <dl v-if="coverage.enterprises" class="pairs">
      <div>
        <dt>{{ t('stats.enterprises') }}</dt>
        <dd class="figure">{{ count(coverage.enterprises.enterprises) }}</dd>
      </div>
      <div>
        <dt>{{ t('stats.coveredOwn') }}</dt>
        <dd class="figure">{{ count(coverage.enterprises.own) }}</dd>
      </div>
      <div>
        <dt>{{ t('stats.coveredJoint') }}</dt>
        <dd class="figure">{{ count(coverage.enterprises.joint) }}</dd>
      </div>
    </dl>
    <p v-else class="quiet small">{{ t('stats.noEnterprises') }}</p>
    <p class="small">{{ t('stats.seats', { n: count(coverage.seats) }) }}</p>
    <RouterLink v-if="session.isOfficer" class="link" :to="`/org/coverage?node=${node}`">{{
      t('stats.gaps')
    }}</RouterLink>
  </section>
</template>

<style scoped>
.pairs > div {
  display: flex;
  justify-content: space-between;
}
</style>
