<script setup lang="ts">
import { computed } from 'vue'
import type { AttestedFacts } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

/** All that an attestation says about an enterprise. */
const props = defineProps<{ facts: AttestedFacts }>()
const { t, date } = useFormat()
const rows = computed(() => {
  const it = props.facts
  const [year, quarter] = it.quarter.split('-Q')
  const since = (name: string, day: string) => t('contacts.facts.since', { name, day: date(day) })
  const covered = t(it.effective ? 'contacts.facts.yes' : 'contacts.facts.no')
  return [
    [t('contacts.facts.enterprise'), since(it.enterprise, it.enterpriseSince)],
    [t('contacts.facts.organisation'), since(it.organisation, it.organisationSince)],
    [
      t('contacts.facts.effective', { year, quarter }),
      it.effective && !it.withDues ? t('contacts.facts.withoutDues') : covered,
    ],
    [
      t('contacts.facts.stars'),
      it.stars ? t('contacts.facts.nStars', { n: it.stars }) : t('contacts.facts.unrated'),
    ],
  ]
})
</script>

<template>
  <dl class="stack" data-testid="attested-facts">
    <div v-for="[name, value] in rows" :key="name">
      <dt class="small quiet">{{ name }}</dt>
      <dd>{{ value }}</dd>
    </div>
  </dl>
</template>

<style scoped>
dl,
dd {
  margin: 0;
}
</style>
