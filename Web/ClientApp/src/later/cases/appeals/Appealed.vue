<script setup lang="ts">
import { ref, watch } from 'vue'
import { useCaseWords } from '@/member/cases/useCaseWords'
import { post } from '@/shared/api/http'
import type { CaseView } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Field from '@/shared/forms/Field.vue'
import { useGet } from '@/shared/reading/useGet'
import DecisionText from './DecisionText.vue'
import { titleOf } from './titleOf'

/** The part of an appeal's page that other cases don't have: the decision, and whether it holds. */
const props = defineProps<{ view: CaseView; code?: string }>()
const emit = defineEmits<{ changed: [] }>()
const { id } = props.view.summary
const { lastDay } = useCaseWords()
const { data, load } = useGet('/api/appeals/{id}', () => ({ id }))
watch(() => props.view, load)
const form = ref<{ order: 'extend' | 'suspend'; reason: string }>()

async function send() {
  const { order, reason } = form.value!
  await post(`/api/appeals/{id}/${order}`, { reason }, { id })
  form.value = undefined
  emit('changed')
}
</script>

<template>
  <section v-if="data" class="card stack" data-testid="appealed" :data-state="data.state">
    <template v-if="data.decision.kind === 'participation'">
      <h2>{{ $t('appeals.figures') }}</h2>
      <h3>{{ data.bodyName }} · {{ titleOf(data.decision) }}</h3>
      <p>{{ $t('appeals.figuresFollow') }}</p>
    </template>
    <template v-else>
      <h2>{{ $t('appeals.decision') }}</h2>
      <DecisionText :decision="data.decision" :body-name="data.bodyName" />
      <p>{{ $t(`appeals.states.${data.state}`) }}</p>
    </template>
    <p v-if="view.summary.state === 'filed'" class="small quiet">
      {{ $t('appeals.dueBy', { day: lastDay(view.dueAt) }) }}
    </p>
    <div v-if="data.mayExtend || data.maySuspend" class="row">
      <button
        v-for="order in (['suspend', 'extend'] as const).filter((it) =>
          it === 'extend' ? data!.mayExtend : data!.maySuspend,
        )"
        :key="order"
        type="button"
        class="button slim"
        :data-testid="`appeal-${order}`"
        @click="form = { order, reason: '' }"
      >
        {{ $t(`appeals.do.${order}`) }}
      </button>
    </div>
    <FormSheet
      v-if="form"
      :title="$t(`appeals.do.${form.order}`)"
      :confirm="$t(`appeals.do.${form.order}`)"
      testid="order-send"
      :run="send"
      @close="form = undefined"
    >
      <p class="quiet">{{ $t(`appeals.hints.${form.order}`) }}</p>
      <Field
        v-model="form.reason"
        :label="$t('appeals.why')"
        limit="AppealOrder.reason"
        :hint="$t('cases.readers.all')"
        testid="order-reason"
      />
    </FormSheet>
  </section>
</template>
