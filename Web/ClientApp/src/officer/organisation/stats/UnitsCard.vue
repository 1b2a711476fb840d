<script setup lang="ts">
import { ref } from 'vue'
import { revokeUnit, type Demonstrations } from './coverage'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import UnitSheet from './UnitSheet.vue'

/** Demonstration units of the subtree: who, for what, since when and until when. */
const props = defineProps<{ units: Demonstrations; name: string }>()
const emit = defineEmits<{ changed: [] }>()
const { t, date, count } = useFormat()
const open = ref<'award' | 'review' | 'revoke'>()

async function revoke(why: string) {
  if (props.units.own) await revokeUnit(props.units.node, props.units.own.id, why)
  emit('changed')
}
</script>

<template>
  <section class="card stack" data-testid="units">
    <h2>{{ t('stats.units.title') }}</h2>
    <p class="quiet small">{{ t('stats.units.total', { n: count(units.total) }) }}</p>
    <ul v-if="units.units.length" class="list">
      <li v-for="it in units.units" :key="it.id" class="stack unit" data-testid="unit">
        <p>
          <RouterLink class="link" :to="`/stats/${it.node}`">{{ it.nodeName }}</RouterLink>
          <span class="tag pine">{{ it.title }}</span>
        </p>
        <p class="small quiet">
          {{ t('stats.units.term', { since: date(it.since), until: date(it.until - 1) }) }}
          <template v-if="it.reviewedAt">
            · {{ t('stats.units.reviewed', { day: date(it.reviewedAt) }) }}</template
          >
        </p>
        <p class="small quiet">{{ [it.review || it.reason, it.programme].filter(Boolean).join(' · ') }}</p>
      </li>
    </ul>
    <div v-if="units.mayAward" class="row">
      <button v-if="!units.own" type="button" class="button" data-testid="unit-award" @click="open = 'award'">
        {{ t('stats.units.award', { name }) }}
      </button>
      <template v-else>
        <button type="button" class="button" data-testid="unit-review" @click="open = 'review'">
          {{ t('stats.units.review') }}
        </button>
        <button type="button" class="button" data-testid="unit-revoke" @click="open = 'revoke'">
          {{ t('stats.units.revoke') }}
        </button>
      </template>
    </div>
    <UnitSheet
      v-if="open === 'award' || open === 'review'"
      :units="units"
      :name="name"
      :review="open === 'review'"
      @close="open = undefined"
      @done="emit('changed')"
    />
    <ConfirmSheet
      v-if="open === 'revoke'"
      :title="t('stats.units.revoke')"
      :text="name"
      :ask="t('stats.units.revokeAsk')"
      limit="RevokeUnit.why"
      :confirm="t('stats.units.revoke')"
      :run="revoke"
      @close="open = undefined"
    />
  </section>
</template>

<style scoped>
.unit {
  gap: 4px;
}
.tag {
  margin-left: 8px;
}
</style>
