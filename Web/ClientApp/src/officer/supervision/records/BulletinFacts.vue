<script setup lang="ts">
import type { BulletinView } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import Figure from '@/shared/pages/Figure.vue'
import { partsOf } from './facts'

/** What a bulletin says by itself. */
defineProps<{ bulletin: BulletinView }>()
const { t, term, dayClock } = useFormat()
</script>

<template>
  <section class="card stack" data-testid="bulletin-facts">
    <h2>{{ t('records.bulletins.held') }}</h2>
    <p>
      {{
        bulletin.facts.held
          .map((it) => t('records.bulletins.times', { kind: term('type', it.type), n: it.count }))
          .join(t('waiting.comma')) || t('records.bulletins.noneHeld')
      }}
    </p>
    <p v-if="bulletin.facts.held.length" class="small quiet">{{ t('records.bulletins.counted') }}</p>
    <Figure
      v-for="it in bulletin.facts.figures"
      :key="it.definition"
      :ratio="it"
      :as-of="bulletin.facts.asOf"
      :to="bulletin.mayWrite ? partsOf(bulletin.node, bulletin.period, it.definition) : undefined"
    />
    <h2>{{ t('records.bulletins.people') }}</h2>
    <p>
      {{
        t('records.bulletins.moves', {
          admitted: bulletin.facts.admitted,
          came: bulletin.facts.came,
          left: bulletin.facts.left,
        })
      }}
    </p>
    <template v-for="part in ['decisions', 'results'] as const" :key="part">
      <template v-if="bulletin.facts[part].length">
        <h2>{{ t(`records.bulletins.${part}`) }}</h2>
        <ul class="list">
          <li v-for="(it, at) in bulletin.facts[part]" :key="at">{{ it }}</li>
        </ul>
      </template>
    </template>
    <p class="small quiet">{{ t('records.asOf', { at: dayClock(bulletin.facts.asOf) }) }}</p>
  </section>
</template>
