<script setup lang="ts">
import { computed, ref } from 'vue'
import type { RouteLocationRaw } from 'vue-router'
import type { Ratio } from '@/shared/api/schema'
import Sheet from '@/shared/components/Sheet.vue'
import { percent } from '@/shared/format/percent'
import { useFormat } from '@/shared/format/useFormat'
import { useDefinitions } from './useDefinitions'

/**
 * One figure of the catalogue: its name, the percentage or "—", and its two numbers. The name opens its
 * definition and its time. The slot takes a remark.
 */
const props = defineProps<{
  ratio: Ratio
  /** When it was counted. */
  asOf: number
  /** The page with the facts behind it. */
  to?: RouteLocationRaw
}>()
// Many features show figures, and none of their words need be loaded for that.
const WORDS = {
  numerator: { zh: '分子', en: 'Numerator' },
  denominator: { zh: '分母', en: 'Denominator' },
  asOf: { zh: '截至', en: 'As of' },
  facts: { zh: '看明细', en: 'See the facts' },
}
const { t, say, count, dayClock } = useFormat()
const { definitionOf } = useDefinitions()
const definition = computed(() => definitionOf(props.ratio.definition))
const name = computed(() => (definition.value ? say(definition.value) : '…'))
const open = ref(false)
</script>

<template>
  <div class="ratio" :data-testid="`ratio-${ratio.definition}`">
    <button type="button" class="link" @click="open = true">{{ name }}</button>
    <span class="figure">{{ percent(ratio.tenths) }}</span>
    <span class="quiet small">{{ count(ratio.numerator) }}/{{ count(ratio.denominator) }} <slot /></span>
    <RouterLink v-if="to" class="link small" :to="to">
      {{ say(WORDS.facts) }}<span class="sr-only">{{ name }}</span>
    </RouterLink>
    <Sheet v-if="open && definition" :title="name" @close="open = false">
      <dl class="stack" data-testid="definition">
        <div>
          <dt class="small quiet">{{ say(WORDS.numerator) }} {{ count(ratio.numerator) }}</dt>
          <dd>{{ say({ zh: definition.numeratorZh, en: definition.numeratorEn }) }}</dd>
        </div>
        <div>
          <dt class="small quiet">{{ say(WORDS.denominator) }} {{ count(ratio.denominator) }}</dt>
          <dd>{{ say({ zh: definition.denominatorZh, en: definition.denominatorEn }) }}</dd>
        </div>
      </dl>
      <p class="small quiet">{{ say(WORDS.asOf) }} {{ dayClock(asOf) }}</p>
      <button type="button" class="button wide" data-testid="definition-close" @click="open = false">
        {{ t('act.dismiss') }}
      </button>
    </Sheet>
  </div>
</template>

<style scoped>
.ratio {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: 0 12px;
  align-items: baseline;
}
button.link {
  text-align: left;
  padding: 0;
}
.figure {
  font-size: 1.1875rem;
  text-align: right;
}
a {
  justify-self: end;
}
</style>
