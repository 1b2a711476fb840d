<script setup lang="ts">
import { computed } from 'vue'
import type { Suggestion } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { serverNow } from '@/shared/live/clock'

/** A suggestion, its owner and its answer. The slot is for what can be done while it is not final. */
const props = defineProps<{ suggestion: Suggestion }>()
const { t, dayOnly } = useFormat()
const running = computed(() => ['open', 'planned'].includes(props.suggestion.state))
const late = computed(() => running.value && props.suggestion.dueAt <= serverNow())
</script>

<template>
  <li class="stack" data-testid="suggestion" :data-state="suggestion.state">
    <div>
      <p class="text">{{ suggestion.text }}</p>
      <p class="small quiet">
        {{
          t('suggestions.people', {
            author: suggestion.authorName,
            owner: suggestion.ownerName,
            day: dayOnly(suggestion.at),
          })
        }}
      </p>
    </div>
    <p v-if="suggestion.answer" class="text answer small">{{ suggestion.answer }}</p>
    <div class="row">
      <span class="tag" :class="{ pine: suggestion.state === 'done' }">{{
        t(`suggestions.states.${suggestion.state}`, { day: dayOnly(suggestion.dueAt - 1) })
      }}</span>
      <span v-if="late" class="tag ochre">{{ t('suggestions.late') }}</span>
      <span v-if="running" class="action"><slot /></span>
    </div>
  </li>
</template>

<style scoped>
.text {
  white-space: pre-line;
}
.answer {
  padding-left: 12px;
  border-left: 3px solid var(--line);
}
.action {
  margin-left: auto;
}
</style>
