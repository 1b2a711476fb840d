<script setup lang="ts">
import { ref } from 'vue'
import { get, post } from '@/shared/api/http'
import type { Suggestion, SuggestionState } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import TooLong from '@/shared/components/TooLong.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import ListPage from '@/shared/pages/ListPage.vue'
import { useList } from '@/shared/pages/useList'
import SuggestionRow from './SuggestionRow.vue'

/** The suggestions addressed to the member, then those that they made or follow. */
const { t } = useFormat()
const list = useList(async () => {
  const all = await get('/api/suggestions')
  return {
    items: (['received', 'mine'] as const)
      .map((name) => ({ name, rows: all[name] }))
      .filter((it) => it.rows.length),
  }
})
useNotice(['suggestion'], list.load)
const form = ref<{ to: Suggestion; state: SuggestionState; text: string; day?: string }>()

async function answer(requestId: string) {
  const { to, state, text, day } = form.value!
  await post('/api/suggestions/{id}/answer', { requestId, state, text, day: day || undefined }, { id: to.id })
  form.value = undefined
  await list.load()
}
</script>

<template>
  <ListPage
    :title="t('suggestions.title')"
    :lead="t('suggestions.lead')"
    :list="list"
    :empty="t('suggestions.none')"
  >
    <template #default="{ items }">
      <section v-for="group in items" :key="group.name" class="card stack">
        <h2>{{ t(`suggestions.${group.name}`) }}</h2>
        <ul class="list">
          <SuggestionRow v-for="it in group.rows" :key="it.id" :suggestion="it">
            <button
              v-if="group.name === 'received'"
              type="button"
              class="button slim"
              data-testid="suggestion-answer"
              @click="form = { to: it, state: 'done', text: '' }"
            >
              {{ t('suggestions.answer') }}
            </button>
          </SuggestionRow>
        </ul>
      </section>
    </template>
    <template #below>
      <FormSheet
        v-if="form"
        :title="t('suggestions.answer')"
        :confirm="t('suggestions.answer')"
        testid="answer-send"
        :run="answer"
        @close="form = undefined"
      >
        <p class="quiet">{{ form.to.text }}</p>
        <div class="choices" role="radiogroup" :aria-label="t('suggestions.answer')">
          <label v-for="it in ['done', 'planned', 'declined']" :key="it" class="choice">
            <input v-model="form.state" type="radio" name="state" :value="it" />
            <span>{{ t(`suggestions.answers.${it}`) }}</span>
          </label>
        </div>
        <label v-if="form.state === 'planned'" class="field">
          <span>{{ t('suggestions.day') }}</span>
          <input v-model="form.day" type="date" class="input" required />
        </label>
        <label class="field">
          <span>{{ t(form.state === 'declined' ? 'suggestions.why' : 'suggestions.note') }}</span>
          <textarea
            v-model="form.text"
            class="input"
            rows="3"
            :required="form.state === 'declined'"
            data-testid="answer-text"
          />
          <TooLong :text="form.text" :most="500" />
        </label>
      </FormSheet>
    </template>
  </ListPage>
</template>
