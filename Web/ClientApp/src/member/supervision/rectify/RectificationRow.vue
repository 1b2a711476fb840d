<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { Rectification } from '@/shared/api/schema'
import { toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import AmendButton from '@/shared/pages/AmendButton.vue'
import AmendmentList from '@/shared/pages/AmendmentList.vue'
import { nameOf } from '@/shared/pages/people'

/** A line of a 整改清单. `keeps`: the reader keeps the list, and the slot holds their further buttons. */
const props = defineProps<{ line: Rectification; keeps?: boolean }>()
const emit = defineEmits<{ changed: [] }>()
const { t, date } = useFormat()
const today = toField(Date.now()).slice(0, 10)
const outcome = ref({ result: '', day: today })
const state = computed(() =>
  props.line.state === 'open' && props.line.due < today ? 'late' : props.line.state,
)
const finish = () => post('/api/rectifications/{id}/finish', outcome.value, { id: props.line.id })
</script>

<template>
  <li class="stack" data-testid="rectification" :data-state="line.state">
    <div>
      <div class="spread">
        <b class="words">{{ line.problem }}</b>
        <span class="tag" :class="{ pine: state === 'done', ochre: state === 'late' }">{{
          t(`rectify.states.${state}`)
        }}</span>
      </div>
      <p class="words">{{ line.measure }}</p>
      <p class="small quiet">
        {{
          t('rectify.owner', {
            name: line.member ? nameOf(line) : t('rectify.withheld'),
            day: date(line.due),
          })
        }}
        <span v-if="line.hasLeft" class="tag">{{ t('rectify.left') }}</span>
      </p>
      <p v-if="line.doneOn" class="small words">
        {{ t('rectify.outcome', { day: date(line.doneOn), result: line.result }) }}
      </p>
    </div>
    <AmendmentList :lines="line.amendments" />
    <div v-if="keeps || (!line.hasLeft && line.state !== 'withdrawn')" class="row">
      <ActButton
        v-if="line.state === 'open'"
        :label="t('rectify.finish')"
        :confirm="t('act.save')"
        testid="rectify-finish"
        :run="finish"
        @done="emit('changed')"
      >
        <Field
          v-model="outcome.result"
          :label="t('rectify.result')"
          limit="FinishRectification.result"
          testid="rectify-result"
        />
        <Field v-model="outcome.day" :label="t('rectify.doneOn')" type="date" :max="today" />
      </ActButton>
      <AmendButton
        v-else
        kind="rectificationReopened"
        :run="(why) => post('/api/rectifications/{id}/reopen', why, { id: line.id })"
        @done="emit('changed')"
      />
      <slot />
    </div>
  </li>
</template>

<style scoped>
.words {
  min-width: 0;
  white-space: pre-line;
}
.tag {
  flex: none;
}
</style>
