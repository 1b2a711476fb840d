<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import CallCard from '@/member/study/lessons/CallCard.vue'
import LessonRows from '@/member/study/lessons/LessonRows.vue'
import { publishes } from '@/member/study/columns'
import { del, get, post } from '@/shared/api/http'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useNotice } from '@/shared/live/useNotice'
import ListPage from '@/shared/pages/ListPage.vue'
import { useGet } from '@/shared/reading/useGet'
import { usePaged } from '@/shared/reading/usePaged'
import { useSession } from '@/shared/stores/session'

/** Lessons to review, and the organisation's calls for lessons. */
const { t } = useFormat()
const session = useSession()
const nodes = computed(() => publishes(session.me?.offices ?? []))
const waiting = ref(true)
const list = usePaged((_, after) => get('/api/lessons/desk', { waiting: waiting.value, after }), {
  key: () => waiting.value,
})
const { data: calls, load: loadCalls } = useGet('/api/lesson-calls')
useNotice(['lesson'], () => void Promise.all([list.load(), loadCalls()]))
const calling = ref(false)
const cancelling = ref<string>()
const form = reactive({ node: nodes.value[0]?.node ?? '', topic: '', lastDay: '' })

async function call() {
  await post('/api/lesson-calls', form)
  calling.value = false
  form.topic = ''
  await loadCalls()
}
const cancel = () => del('/api/lesson-calls/{id}', { id: cancelling.value! }).then(loadCalls)
</script>

<template>
  <ListPage
    :lead="t('lessons.desk.lead')"
    :list="list"
    :empty="t('lessons.desk.none')"
    :more="t('lessons.older')"
  >
    <template #filters>
      <div class="choices">
        <label v-for="it in [true, false]" :key="`${it}`" class="choice">
          <input v-model="waiting" type="radio" name="waiting" :value="it" />
          <span>{{ t(it ? 'lessons.desk.waiting' : 'lessons.all') }}</span>
        </label>
      </div>
    </template>
    <template #default="{ items }"><LessonRows class="card" :lessons="items" /></template>
    <template #below>
      <CallCard v-for="it in calls" :key="it.id" :call="it">
        <button type="button" class="button slim" @click="cancelling = it.id">
          {{ t('lessons.desk.cancel') }}
        </button>
      </CallCard>
      <button
        v-if="nodes.length"
        type="button"
        class="button primary"
        data-testid="call-new"
        @click="calling = true"
      >
        {{ t('lessons.desk.call') }}
      </button>
      <FormSheet
        v-if="calling"
        :title="t('lessons.desk.call')"
        :confirm="t('lessons.desk.call')"
        testid="call-send"
        draft
        :run="call"
        @close="calling = false"
      >
        <Field
          v-if="nodes.length > 1"
          v-model="form.node"
          :label="t('lessons.desk.node')"
          optional
          name="node"
        >
          <option v-for="it in nodes" :key="it.node" :value="it.node">{{ it.nodeName }}</option>
        </Field>
        <Field
          v-model="form.topic"
          :label="t('lessons.desk.topic')"
          limit="CallForLessons.topic"
          testid="call-topic"
        />
        <Field v-model="form.lastDay" :label="t('lessons.desk.lastDay')" type="date" testid="call-day" />
      </FormSheet>
      <ConfirmSheet
        v-if="cancelling"
        :title="t('lessons.desk.cancel')"
        :text="t('lessons.desk.cancelNote')"
        :confirm="t('lessons.desk.cancel')"
        :run="cancel"
        @close="cancelling = undefined"
      />
    </template>
  </ListPage>
</template>
