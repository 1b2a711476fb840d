<script setup lang="ts">
import Pending from '@/shared/pages/Pending.vue'
import { get } from '@/shared/api/http'
import { useFormat } from '@/shared/format/useFormat'
import { usePaged } from '@/shared/reading/usePaged'

/** The quiz questions that the member got wrong, each with a link to the item that explains it. */
const { t, day } = useFormat()
const { items, refusal, load } = usePaged(async () => ({
  items: (await get('/api/study/quiz/mistakes')).mistakes,
}))
</script>

<template>
  <section class="card stack" data-testid="mistakes">
    <h2>{{ t('month.mistakes') }}</h2>
    <Pending v-if="!items" :refusal="refusal" @retry="load" />
    <p v-else-if="!items.length" class="quiet">{{ t('month.noMistakes') }}</p>
    <ul v-else class="list">
      <li v-for="it in items" :key="it.text">
        <RouterLink class="link" :to="`/study/${it.item}`">{{ it.text }}</RouterLink>
        <p class="small quiet">{{ t('study.quiz.back', { day: day(Date.parse(it.day)) }) }}</p>
      </li>
    </ul>
  </section>
</template>
