<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { dropTarget, type CoverageTarget, type Targets } from './coverage'
import type { Definition } from './api'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import TargetSheet from './TargetSheet.vue'
import { percent } from './useStats'

/** What is to be reached until when, and how far it is: never a percentage without its two figures. */
const props = defineProps<{ targets: Targets; definitions: Definition[] }>()
const emit = defineEmits<{ changed: [] }>()
const { t, say, count, date, dayClock } = useFormat()
const setting = ref(false)
const dropping = shallowRef<CoverageTarget>()
const TONES = { onTrack: 'pine', reached: 'pine', behind: 'ochre', missed: 'ink', dropped: '' }
const name = (id: string) => {
  const found = props.definitions.find((it) => it.id === id)
  return found ? say(found) : id
}
const share = (it: CoverageTarget) => Math.min(100, ((it.now.tenths ?? 0) / it.goal) * 100)

async function drop(why: string) {
  if (dropping.value) await dropTarget(props.targets.node, dropping.value.id, why)
  emit('changed')
}
</script>

<template>
  <section class="card stack" data-testid="targets">
    <h2>{{ t('stats.targets.title') }}</h2>
    <p v-if="!targets.targets.length" class="quiet">{{ t('stats.targets.none') }}</p>
    <ul v-else class="list">
      <li v-for="it in targets.targets" :key="it.id" class="stack target" data-testid="target">
        <p class="spread">
          <b>{{ name(it.measure) }}</b>
          <span class="tag" :class="TONES[it.state]" data-testid="target-state">{{
            t(`stats.targets.states.${it.state}`)
          }}</span>
        </p>
        <p class="spread">
          <span class="figure big" data-testid="target-now">{{ percent(it.now.tenths) }}</span>
          <span class="quiet">{{ t('stats.targets.goal', { goal: percent(it.goal) }) }}</span>
        </p>
        <div class="bar" aria-hidden="true"><span :style="{ width: `${share(it)}%` }" /></div>
        <p class="small quiet">
          {{
            t('stats.fraction', {
              numerator: count(it.now.numerator),
              denominator: count(it.now.denominator),
            })
          }}
          · {{ t('stats.asOf', { at: dayClock(it.nowAt) }) }}
        </p>
        <p class="small quiet">
          {{ t('stats.targets.period', { since: date(it.since), until: date(it.until) }) }}
          <template v-if="it.running">
            · {{ t('stats.targets.left', { n: count(it.remaining), days: count(it.daysLeft) }) }}
          </template>
        </p>
        <p class="small quiet">
          {{
            t('stats.targets.base', {
              share: percent(it.base.tenths),
              numerator: count(it.base.numerator),
              denominator: count(it.base.denominator),
            })
          }}
        </p>
        <p class="small quiet">{{ it.why ? t('stats.targets.why', { why: it.why }) : it.source }}</p>
        <button
          v-if="it.running && targets.maySet"
          type="button"
          class="button slim"
          data-testid="target-drop"
          @click="dropping = it"
        >
          {{ t('stats.targets.drop') }}
        </button>
      </li>
    </ul>
    <button
      v-if="targets.maySet && targets.measures.length"
      type="button"
      class="button"
      data-testid="target-set"
      @click="setting = true"
    >
      {{ t('stats.targets.set') }}
    </button>
    <TargetSheet
      v-if="setting"
      :targets="targets"
      :definitions="definitions"
      @close="setting = false"
      @done="emit('changed')"
    />
    <ConfirmSheet
      v-if="dropping"
      :title="t('stats.targets.drop')"
      :text="name(dropping.measure)"
      :ask="t('stats.targets.dropAsk')"
      limit="DropTarget.why"
      :confirm="t('stats.targets.drop')"
      :run="drop"
      @close="dropping = undefined"
    />
  </section>
</template>

<style scoped>
.target {
  gap: 6px;
}
.big {
  font-size: 1.1875rem;
}
.bar {
  height: 8px;
  border-radius: 4px;
  background: var(--line);
  overflow: hidden;
}
.bar span {
  display: block;
  height: 100%;
  background: var(--gold);
}
</style>
