<script setup lang="ts">
import { useId } from 'vue'
import type { Choice } from '@/shared/api/schema'
import { CHOICES } from './useVotes'

/** 赞成 · 反对 · 弃权 for a motion or a candidate. Nothing is preselected, and a candidate's line may stay blank. */
const props = defineProps<{ label: string; candidate?: boolean }>()
const model = defineModel<Choice>()
const group = useId()
const words = { aye: 'ayes', no: props.candidate ? 'against' : 'noes', abstain: 'abstentions' }
</script>

<template>
  <fieldset data-testid="vote-row">
    <legend :class="candidate ? 'legend' : 'sr-only'">{{ label }}</legend>
    <div class="choices">
      <label v-for="it in CHOICES" :key="it" class="choice">
        <input
          v-model="model"
          type="radio"
          :name="group"
          :value="it"
          :required="!candidate"
          :data-testid="`vote-${it}`"
        />
        <span>{{ $t(`votes.${words[it]}`) }}</span>
      </label>
    </div>
  </fieldset>
</template>

<style scoped>
.choice {
  flex: 1;
}
.choice :is(input, span) {
  width: 100%;
  height: 100%;
}
.choice span {
  justify-content: center;
  padding-inline: 4px;
  white-space: nowrap;
}
</style>
