<script setup lang="ts">
import { computed } from 'vue'
import type { GradeLine, SheetLine } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import PersonName from '@/shared/pages/PersonName.vue'
import { GRADES, isDecided, resultOf, takesCommonReason, tally } from './grades'

/** One person on the sheet. Another grade drops the reason for the last one. */
defineProps<{ line: GradeLine; hasLeft?: boolean; inRest: boolean; locked: boolean }>()
const entry = defineModel<SheetLine>({ required: true })
const CHOICES: SheetLine[] = [...GRADES.map((grade) => ({ grade, exempt: false })), { exempt: true }]
const { t } = useFormat()
const reason = computed({
  get: () => entry.value.reason ?? '',
  set: (text) => (entry.value = { ...entry.value, reason: text }),
})
</script>

<template>
  <li data-testid="grade-line">
    <fieldset>
      <legend class="row">
        <b><PersonName :of="line" /></b>
        <span v-if="hasLeft" class="tag">{{ t('evaluations.sheet.hasLeft') }}</span>
        <span v-if="inRest" class="tag ink">{{ t('evaluations.grade.qualified') }}</span>
      </legend>
      <p v-if="line.counts?.length" class="small quiet">{{ tally(line.counts) }}</p>
      <p v-if="line.isOffForms" class="small quiet">{{ t('evaluations.offForms') }}</p>
      <p v-for="(counts, n) in line.earlierCounts" :key="n" class="small quiet">
        {{ t('evaluations.countedBefore', { counts: tally(counts) }) }}
      </p>
      <p v-if="!line.mayGrade" class="small quiet">
        {{ isDecided(line) ? `${resultOf(line)} · ${line.reason}` : t('evaluations.byOthers') }}
      </p>
      <template v-else>
        <p v-if="line.isOwn" class="small quiet">{{ t('evaluations.sheet.own') }}</p>
        <div class="choices">
          <label v-for="(it, n) in CHOICES" :key="n" class="choice">
            <input
              type="radio"
              :name="line.member"
              :checked="isDecided(entry) && entry.grade === it.grade"
              :disabled="locked"
              :data-testid="`grade-${it.grade ?? 'exempt'}`"
              @change="entry = { ...it }"
            />
            <span>{{ resultOf(it) }}</span>
          </label>
        </div>
        <Field
          v-if="isDecided(entry)"
          v-model="reason"
          :label="t('evaluations.reason')"
          hide-label
          limit="SheetLine.reason"
          :hint="entry.exempt ? t('evaluations.sheet.printed') : undefined"
          :placeholder="t(takesCommonReason(entry) ? 'evaluations.sheet.ownReason' : 'evaluations.reason')"
          :optional="takesCommonReason(entry)"
          testid="grade-reason"
        />
      </template>
    </fieldset>
  </li>
</template>

<style scoped>
.choices,
.field {
  margin-top: 6px;
}
.choices {
  gap: 4px;
}
.choice span {
  padding-inline: 8px;
}
</style>
