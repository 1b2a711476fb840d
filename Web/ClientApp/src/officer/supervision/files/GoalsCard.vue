<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import StepSheet from '@/officer/supervision/assessment/StepSheet.vue'
import EvidenceLine from '@/officer/supervision/tasks/EvidenceLine.vue'
import ProofFields from '@/officer/supervision/tasks/ProofFields.vue'
import { post } from '@/shared/api/http'
import type { GoalView, ProofPlan, SecretaryFile } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import AmendmentList from '@/shared/pages/AmendmentList.vue'
import { nameOf } from '@/shared/pages/people'

/** A year's goals: proposed by one side, agreed by the other, and marked by the level above with the facts beside them. */
const props = defineProps<{ file: SecretaryFile }>()
const emit = defineEmits<{ changed: [] }>()
const MAX = 5
const MARKS = ['reached', 'partly', 'missed'] as const
const ASKS: Partial<Record<GoalView['steps'][number], string>> = {
  mark: 'assessment.reason',
  reopen: 'assessment.reason',
  correctMark: 'assessment.reason',
  reply: 'files.goal.step.reply',
}
const { t } = useFormat()
const chosen = shallowRef<{ goal: GoalView; step: GoalView['steps'][number] }>()
const mark = ref<(typeof MARKS)[number]>()
/** The organisation of the post for which a goal is being proposed. */
const node = ref<string>()
const proof = ref<ProofPlan>({ kind: 'account' })

const propose = (text: string) =>
  post(
    '/api/secretary-files/{id}/goals',
    { node: node.value!, year: props.file.year, text, proof: proof.value },
    { id: props.file.member },
  )
function send(text: string) {
  const { goal, step } = chosen.value!
  return post(
    '/api/goals/{id}/steps',
    { version: goal.version, step, text, mark: mark.value },
    { id: goal.id },
  )
}
</script>

<template>
  <section class="card stack" data-testid="goals">
    <h2>{{ t('files.goal.title') }}</h2>
    <p class="small quiet">{{ t('files.goal.lead') }}</p>
    <ul v-if="file.goals.length" class="list">
      <li v-for="goal in file.goals" :key="goal.id" class="goal" data-testid="goal">
        <div class="spread">
          <p>{{ goal.text }}</p>
          <span v-if="goal.mark || !goal.agreedBy" class="tag" :class="{ pine: goal.mark === 'reached' }">{{
            t(`files.goal.${goal.mark ?? 'proposed'}`)
          }}</span>
        </div>
        <p class="small quiet">
          {{
            t(goal.agreedBy ? 'files.goal.agreed' : 'files.goal.by', {
              name: goal.proposedBy,
              other: goal.agreedBy,
            })
          }}
        </p>
        <EvidenceLine :evidence="goal.evidence" :node="goal.node" :year="file.year" :as-of="file.asOf" />
        <p v-if="goal.reason" class="small">
          {{ t('files.answered', { name: goal.markedBy, text: goal.reason }) }}
        </p>
        <p v-if="goal.reply" class="small">
          {{ t('files.answered', { name: nameOf(file), text: goal.reply }) }}
        </p>
        <AmendmentList :lines="goal.amendments" />
        <p v-if="goal.steps.length" class="row">
          <button
            v-for="step in goal.steps"
            :key="step"
            type="button"
            class="button slim"
            :data-testid="`goal-${step}`"
            @click="chosen = { goal, step }"
          >
            {{ t(`files.goal.step.${step}`) }}
          </button>
        </p>
      </li>
    </ul>
    <template v-if="file.goals.length < MAX">
      <button
        v-for="it in file.goalPosts"
        :key="it.node"
        type="button"
        class="button"
        data-testid="goal-propose"
        @click="node = it.node"
      >
        {{ t('files.goal.propose')
        }}<template v-if="file.goalPosts.length > 1"> · {{ it.nodeName }}</template>
      </button>
    </template>
    <StepSheet
      v-if="node"
      :title="t('files.goal.propose')"
      :ask="t('files.goal.text')"
      :run="propose"
      @close="node = undefined"
      @changed="emit('changed')"
    >
      <template #after><ProofFields v-model="proof" /></template>
    </StepSheet>
    <StepSheet
      v-if="chosen"
      :title="t(`files.goal.step.${chosen.step}`)"
      :ask="ASKS[chosen.step] && t(ASKS[chosen.step]!)"
      :run="send"
      @close="chosen = undefined"
      @changed="emit('changed')"
    >
      <p class="quiet">{{ chosen.goal.text }}</p>
      <div
        v-if="chosen.step === 'mark' || chosen.step === 'correctMark'"
        class="choices"
        role="radiogroup"
        :aria-label="t('files.goal.step.mark')"
      >
        <label v-for="it in MARKS" :key="it" class="choice"
          ><input v-model="mark" type="radio" name="mark" :value="it" required /><span>{{
            t(`files.goal.${it}`)
          }}</span></label
        >
      </div>
    </StepSheet>
  </section>
</template>

<style scoped>
.goal {
  display: grid;
  gap: 4px;
}
</style>
