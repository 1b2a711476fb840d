<script setup lang="ts">
import { computed } from 'vue'
import { isLasting } from '@/shared/api/refusal'
import type { TakeCaseStep } from '@/shared/api/schema'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import { useRead } from '@/shared/live/useRead'
import { usePolledByCode } from '@/shared/reading/usePolled'
import { useReader } from '@/shared/reading/useReader'
import AnswerText from './AnswerText.vue'
import { readCase, takeStep, type Door } from './api'
import CaseTags from './CaseTags.vue'
import { kindOf, withKinds } from './kinds'
import Parts from './Parts.vue'
import Readership from './Readership.vue'
import Steps from './Steps.vue'
import Thread from './Thread.vue'
import { useCaseWords } from './useCaseWords'

/** A case: its state and the next step, the answer, then the thread. The same for parties and for the desk. */
const props = defineProps<{ door: Door; heading: 'h1' | 'h2' }>()
const { t } = useFormat()
const { standing, lastDay } = useCaseWords()
const read = () => withKinds(readCase(props.door))
const {
  data: view,
  refusal,
  load,
} = props.door.id ? useReader(read, { key: () => props.door.id }) : usePolledByCode(read)
const part = computed(() => view.value && kindOf(view.value.summary.kind)?.part)
const earlier = computed(() => view.value?.answers.slice(0, -1).reverse() ?? [])

const { id } = props.door
if (id) {
  useNotice(['case'], load, () => id)
  useRead(id)
}

/** After a refusal too: of two who act at once, the second reads what the first did. */
async function take(step: TakeCaseStep) {
  try {
    await takeStep(props.door, step)
  } finally {
    await load()
  }
}
defineExpose({ load })
</script>

<template>
  <StateBlock
    v-if="refusal && (!view || isLasting(refusal))"
    class="card"
    :refusal="refusal"
    retry
    @retry="load"
  />
  <Loading v-else-if="!view" :rows="6" />
  <article v-else class="stack" data-testid="case" :data-state="view.summary.ending ?? view.summary.state">
    <component :is="heading" class="subject">{{
      view.summary.subject || t(`cases.kinds.${view.summary.kind}`)
    }}</component>
    <RefusalNote :refusal="refusal" />
    <section class="card stack">
      <CaseTags :summary="view.summary" />
      <p role="status" data-testid="case-standing">{{ standing(view.summary) }}</p>
      <p v-if="view.summary.aboveName" class="small quiet">
        {{ t('cases.above', { node: view.summary.aboveName }) }}
      </p>
      <p v-if="view.raiseBy && view.may.includes('raise')" class="small quiet">
        {{ t('cases.raiseBy', { day: lastDay(view.raiseBy) }) }}
      </p>
      <Parts :view="view" />
      <Steps :view="view" :take="take" />
    </section>
    <section v-if="view.answers.length" class="card main stack" data-testid="case-answer">
      <h2>{{ t('cases.answer.title') }}</h2>
      <AnswerText :answer="view.answers.at(-1)!" :kind="view.summary.kind" />
      <details v-if="earlier.length" class="fold">
        <summary>{{ t('cases.answer.earlier', { n: earlier.length }) }}</summary>
        <AnswerText v-for="it in earlier" :key="it.version" :answer="it" :kind="view.summary.kind" />
      </details>
    </section>
    <component :is="part" v-if="part" :view="view" :code="door.code" @changed="load" />
    <section class="card stack">
      <h2>{{ t('cases.thread') }}</h2>
      <Thread :view="view" />
      <Readership :node-name="view.summary.nodeName" :officers="view.officers" />
    </section>
  </article>
</template>

<style scoped>
.subject {
  overflow-wrap: anywhere;
}
</style>
