<script setup lang="ts">
import { ref, watch } from 'vue'
import { post } from '@/shared/api/http'
import type { StudyTopic } from '@/shared/api/schema'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useForm } from '@/shared/forms/useForm'
import { useGet } from '@/shared/reading/useGet'
import { useStudy } from '@/shared/stores/study'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { TOPICS } from './columns'

/** What the member wants to see first, and which organisations beyond their own. */
const { t } = useFormat()
const study = useStudy()
const topics = ref<StudyTopic[]>([])
const follows = ref<string[]>([])
const saved = ref(false)

const { data: choices, refusal, load } = useGet('/api/study/choices')
watch(
  choices,
  (read) => {
    topics.value = read!.topics
    follows.value = read!.nodes.filter((it) => it.follows).map((it) => it.id)
  },
  { once: true },
)
const save = useForm(async () => {
  await post('/api/study/choices', { topics: topics.value, follows: follows.value })
  saved.value = true
  await study.load()
})
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!choices" :rows="6" />
    <form v-else :ref="save.attach" class="stack" @submit.prevent="save.submit" @change="saved = false">
      <fieldset class="field">
        <legend class="legend">{{ t('study.topicsLabel') }}</legend>
        <p class="small quiet">{{ t('study.topicsLine') }}</p>
        <div class="choices">
          <label v-for="it in TOPICS" :key="it" class="choice">
            <input v-model="topics" type="checkbox" :value="it" :data-testid="`topic-${it}`" />
            <span>{{ t(`study.topics.${it}`) }}</span>
          </label>
        </div>
      </fieldset>
      <fieldset v-if="choices.nodes.length" class="field">
        <legend class="legend">{{ t('study.followsLabel') }}</legend>
        <p class="small quiet">{{ t('study.followsLine') }}</p>
        <div class="choices">
          <label v-for="it in choices.nodes" :key="it.id" class="choice">
            <input v-model="follows" type="checkbox" :value="it.id" />
            <span>{{ it.name }}</span>
          </label>
        </div>
      </fieldset>
      <RefusalNote :refusal="save.refusal.value" />
      <button class="button primary" :aria-busy="save.busy.value" data-testid="choices-save">
        {{ t('act.save') }}
      </button>
      <p class="small quiet" role="status">{{ saved ? t('study.saved') : '' }}</p>
    </form>
  </div>
</template>

<style scoped>
form {
  gap: 20px;
}
</style>
