<script setup lang="ts">
import { computed, onMounted } from 'vue'
import Seats from '@/shared/components/Seats.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNowStore } from '@/shared/stores/now'

/** The gathering that the officer leads now, or else the next one. */
const { t, term, dayClock } = useFormat()
const now = useNowStore()
const next = computed(() => {
  const all = [...(now.view?.live ?? []), ...(now.view?.planned ?? [])]
  return all.find((it) => it.mine?.officer) ?? all[0]
})
onMounted(() => now.view || now.load())
</script>

<template>
  <section v-if="next" class="stack" data-testid="org-next">
    <h2 :class="{ running: next.state === 'open' }">
      {{ next.state === 'open' ? t('org.now') : dayClock(next.opensAt) }}
    </h2>
    <div class="card main stack">
      <Seats
        v-if="next.state === 'open'"
        :expected="next.counts.expected"
        :here="next.counts.inside"
        :excused="next.counts.excused"
        :you="next.mine?.inside ? 'here' : undefined"
      />
      <div>
        <h3>{{ next.topic }}</h3>
        <p class="small quiet">{{ term('type', next.type) }} · {{ next.nodeName }}</p>
      </div>
      <RouterLink v-if="next.mine?.officer" class="button wide" :to="`/console/${next.id}`">{{
        t('org.console')
      }}</RouterLink>
    </div>
  </section>
  <p v-else-if="now.view" class="card quiet">{{ t('org.nonePlanned') }}</p>
</template>
