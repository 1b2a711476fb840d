<script setup lang="ts">
import { ProseText } from '@/member/study/ProseText'
import type { ClassPlan } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'

/** The five fields of a class, or the material of an online course. */
const FIELDS = ['teachers', 'funding', 'delivery', 'certification'] as const
defineProps<{ plan: ClassPlan; baseName?: string }>()
const { t } = useFormat()
</script>

<template>
  <dl class="card stack">
    <div>
      <dt class="legend">{{ t(plan.online ? 'training.fields.material' : 'training.fields.curriculum') }}</dt>
      <dd v-if="plan.curriculum"><ProseText class="stack" :text="plan.curriculum" /></dd>
      <dd v-else class="fault">{{ t('training.fields.missing') }}</dd>
    </div>
    <div v-for="it in plan.online ? [] : FIELDS" :key="it">
      <dt class="legend">{{ t(`training.fields.${it}`) }}</dt>
      <dd class="lines" :class="{ fault: !plan[it] }">{{ plan[it] || t('training.fields.missing') }}</dd>
    </div>
    <div v-if="plan.base">
      <dt class="legend">{{ t('training.fields.base') }}</dt>
      <dd>
        <RouterLink class="link" :to="`/study/bases/${plan.base}`">{{ baseName }}</RouterLink>
      </dd>
    </div>
  </dl>
</template>

<style scoped>
.lines {
  white-space: pre-line;
}
</style>
