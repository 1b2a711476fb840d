<script setup lang="ts">
import { get } from '@/shared/api/http'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useGet } from '@/shared/reading/useGet'
import { usePaged } from '@/shared/reading/usePaged'
import CallCard from './CallCard.vue'
import { lessonPath } from './lesson'
import LessonRows from './LessonRows.vue'
import Sending from './Sending.vue'

/** The lessons that the member can play, and reasons to record one. */
const { t, yearMonth } = useFormat()
const { items, next, refusal, load, more } = usePaged((_, after) => get('/api/lessons', { after }))
const { data: overview, refusal: noOverview, load: loadOverview } = useGet('/api/lessons/overview')
const reload = () => void Promise.all([load(), loadOverview()])
useNotice(['lesson'], reload)
</script>

<template>
  <div class="page with-side">
    <div class="stack">
      <header class="spread">
        <PageTitle />
        <RouterLink class="button primary" to="/study/lessons/new" data-testid="lesson-new">{{
          t('lessons.record')
        }}</RouterLink>
      </header>
      <Sending />
      <StateBlock
        v-if="refusal || noOverview"
        class="card"
        :refusal="refusal ?? noOverview"
        retry
        @retry="reload"
      />
      <Loading v-else-if="!items || !overview" :rows="8" />
      <template v-else>
        <CallCard v-for="it in overview.calls" :key="it.id" :call="it">
          <RouterLink class="button slim" :to="`/study/lessons/new?call=${it.id}`">{{
            t('lessons.join')
          }}</RouterLink>
        </CallCard>
        <LessonRows v-if="items.length" class="card" :lessons="items" />
        <StateBlock v-else class="card" :text="t('lessons.none')" />
        <button v-if="next" type="button" class="button" @click="more">{{ t('lessons.older') }}</button>
      </template>
    </div>
    <div v-if="items && overview" class="stack">
      <section class="card stack">
        <h2>{{ t('lessons.best') }}</h2>
        <ul class="list">
          <li v-for="it in overview.best.slice(0, 6)" :key="it.node + it.month">
            <RouterLink class="link" :to="lessonPath(it.lesson)">{{ it.title }}</RouterLink>
            <p class="small quiet">{{ it.nodeName }} · {{ yearMonth(it.month) }}</p>
          </li>
        </ul>
        <p class="small quiet">{{ t('lessons.bestRule') }}</p>
      </section>
      <section v-if="overview.scripts.length" class="card stack">
        <h2>{{ t('lessons.scripts') }}</h2>
        <ul class="list">
          <li v-for="it in overview.scripts" :key="it.item">
            <RouterLink class="link" :to="`/study/lessons/new?item=${it.item}`">{{ it.title }}</RouterLink>
            <p class="small quiet">{{ it.author }}</p>
          </li>
        </ul>
      </section>
    </div>
  </div>
</template>
