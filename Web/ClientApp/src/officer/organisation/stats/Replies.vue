<script setup lang="ts">
import { readFigures } from '@/shared/api/consultations'
import { waitText } from '@/member/cases/ask/wait'
import { useFormat } from '@/shared/format/useFormat'
import { useReader } from '@/shared/reading/useReader'

/** How fast the branch's committee answers, for the committee itself: figures, no names. */
const props = defineProps<{ node: string }>()
const { t, count } = useFormat()
const { data: figures } = useReader(() => readFigures(props.node), { key: () => props.node })
const wait = (seconds?: number | null) => (seconds == null ? '—' : waitText(seconds * 1000, t))
</script>

<template>
  <section v-if="figures" class="card stack" data-testid="stats-replies">
    <div class="spread">
      <h2>{{ t('ask.figures', { n: figures.days }) }}</h2>
      <RouterLink class="link small" to="/desk">{{ t('ask.deskTitle') }}</RouterLink>
    </div>
    <p v-if="!figures.asked && !figures.waiting" class="quiet">{{ t('ask.noFigures') }}</p>
    <dl v-else>
      <div>
        <dt>{{ t('ask.asked') }}</dt>
        <dd class="figure">{{ count(figures.asked) }}</dd>
      </div>
      <div>
        <dt>{{ t('ask.median') }}</dt>
        <dd class="figure">{{ wait(figures.medianSeconds) }}</dd>
      </div>
      <div>
        <dt>{{ t('ask.p90') }}</dt>
        <dd class="figure">{{ wait(figures.p90Seconds) }}</dd>
      </div>
      <div>
        <dt>{{ t('ask.inTime') }}</dt>
        <dd class="figure">
          {{
            figures.replied
              ? t('ask.share', { n: Math.round((100 * figures.inTime) / figures.replied) })
              : '—'
          }}
        </dd>
      </div>
      <div>
        <dt>{{ t('ask.waitingNow') }}</dt>
        <dd class="figure">{{ count(figures.waiting) }}</dd>
      </div>
      <div>
        <dt>{{ t('ask.overdue') }}</dt>
        <dd class="figure">{{ count(figures.overdue) }}</dd>
      </div>
    </dl>
  </section>
</template>

<style scoped>
dl {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(120px, 1fr));
  gap: 10px 16px;
}
dt {
  color: var(--ink-2);
  font-size: 0.9375rem;
}
</style>
