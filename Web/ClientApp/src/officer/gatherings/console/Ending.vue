<script setup lang="ts">
import { computed } from 'vue'
import { useFormat } from '@/shared/format/useFormat'
import { useGet } from '@/shared/reading/useGet'
import { useSession } from '@/shared/stores/session'

/** Says, before the end, what the meeting would not count for and why. */
const props = defineProps<{ id: string }>()
const { t, say } = useFormat()
const session = useSession()
const { data } = useGet('/api/gatherings/{id}/ending', () => ({ id: props.id }))
const shortfall = computed(() => (session.has('records') ? data.value?.shortfall : undefined))
const duties = computed(() => shortfall.value?.duties.map(say).join(t('agenda.and')))
</script>

<template>
  <div v-if="data && (shortfall || data.noPoints)" class="warning" role="alert" data-testid="ending-warning">
    <template v-if="shortfall">
      <b>{{ duties ? t('console.ending.misses', { duties }) : t('console.ending.notValid') }}</b>
      <p v-if="shortfall.tooShort">
        {{ t('console.ending.short', { minutes: data.minutes, least: shortfall.shortestMinutes }) }}
      </p>
      <p v-if="shortfall.tooFew">
        {{ t('console.ending.few', { present: data.present, expected: data.expected }) }}
      </p>
    </template>
    <p v-if="data.noPoints">{{ t('console.ending.noPoints') }}</p>
  </div>
</template>

<style scoped>
.warning {
  padding: 10px 14px;
  border-radius: var(--r-m);
  background: var(--ochre-soft);
  color: var(--ochre);
}
</style>
