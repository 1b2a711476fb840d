<script setup lang="ts">
import type { Correction } from './api'
import AppealLink from '@/shared/pages/AppealLink.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useDataWords } from './dataWords'

/** One correction: what stood, what is asked for, what became of it. */
defineProps<{ item: Correction }>()
const { t, date } = useFormat()
const { value, field, was } = useDataWords()
const tags = { open: 'ink', applied: 'pine', refused: 'ochre', withdrawn: '' } as const
</script>

<template>
  <div class="stack tight">
    <p class="spread">
      <strong>{{ field(item) }}</strong>
      <span class="row">
        <span v-if="item.overdue" class="tag ochre">{{ t('data.desk.overdue') }}</span>
        <span class="tag" :class="tags[item.state]" :data-state="item.state">{{
          t(`data.states.${item.state}`)
        }}</span>
      </span>
    </p>
    <p v-if="item.member" class="small">{{ item.member }} · {{ item.organisation }}</p>
    <dl>
      <dt>{{ t(item.state === 'applied' ? 'data.desk.wasBefore' : 'data.desk.was') }}</dt>
      <dd>{{ was(item) }}</dd>
      <template v-if="item.wanted">
        <dt>{{ t(item.about && !item.meeting ? 'data.desk.now' : 'data.desk.wanted') }}</dt>
        <dd>
          <strong>{{ value(item.field, item.wanted) }}</strong>
        </dd>
      </template>
      <template v-if="item.reason">
        <dt>{{ t('data.mine.reason') }}</dt>
        <dd>{{ item.reason }}</dd>
      </template>
    </dl>
    <p class="small quiet">
      {{ t('data.desk.filed', { t: date(item.filedAt) }) }}
      <template v-if="item.state === 'open'"> · {{ t('data.desk.due', { t: date(item.dueAt) }) }}</template>
    </p>
    <p v-if="item.decidedBy && item.decidedAt && item.state !== 'withdrawn'" class="answer">
      <span class="small quiet">{{
        t('data.desk.decided', { name: item.decidedBy, t: date(item.decidedAt) })
      }}</span
      ><template v-if="item.answer"><br />{{ item.answer }}</template>
    </p>
    <AppealLink v-if="item.state === 'refused' && !item.about && !item.member" />
  </div>
</template>

<style scoped>
.tight {
  gap: 6px;
}
dl {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  gap: 2px 12px;
}
dt {
  color: var(--ink-2);
  font-size: 0.9375rem;
}
dd {
  overflow-wrap: anywhere;
}
.answer {
  padding: 8px 12px;
  border-radius: var(--r-m);
  background: var(--sunken);
  overflow-wrap: anywhere;
}
</style>
