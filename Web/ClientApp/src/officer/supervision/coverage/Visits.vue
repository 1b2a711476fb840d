<script setup lang="ts">
import { computed } from 'vue'
import type { Tie } from '@/shared/api/schema'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import { useGet } from '@/shared/reading/useGet'
import { useSession } from '@/shared/stores/session'
import { nameOf } from '@/shared/pages/people'
import Act from './Act.vue'
import { recordVisit, tie } from './api'
import Frame from './Frame.vue'
import { useCoverageWords } from './useCoverageWords'

/** The reader's own enterprises, the one that has gone longest without a visit first. A visit is one tap. */
const { t, date } = useFormat()
const { unit, lastVisit } = useCoverageWords()
const { data, refusal, load } = useGet('/api/me/enterprises')
useNotice(['coverage', 'desk', 'me'], load)
const isVisited = (it: Tie) => !!it.ownVisit && it.ownVisit >= data.value!.first
const visited = computed(() => data.value?.ties.filter(isVisited).length)
const session = useSession()
</script>

<template>
  <Frame>
    <template v-if="!data">
      <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load" />
      <Loading v-else :rows="5" />
    </template>
    <template v-else>
      <RefusalNote :refusal="refusal" />
      <section v-if="data.offers.length" class="card stack">
        <h2>{{ t('coverage.offers') }}</h2>
        <ul class="list">
          <li v-for="it in data.offers" :key="it.tie.id" class="row">
            <div class="what">
              <strong>{{ it.tie.enterpriseName }}</strong>
              <p class="small quiet">{{ t('coverage.left', { name: nameOf(it.tie) }) }}</p>
            </div>
            <Act
              :word="t('coverage.take')"
              :about="it.tie.enterpriseName"
              testid="take"
              :run="() => tie(it.tie.enterprise, it.offeredTo[0]!)"
              @done="load"
            />
          </li>
        </ul>
      </section>
      <StateBlock v-if="!data.ties.length" class="card" :text="t('coverage.noneOwn')">
        <RouterLink v-if="session.keeps" class="button slim" to="/org/instructors">{{
          t('coverage.assignFirst')
        }}</RouterLink>
      </StateBlock>
      <section v-else class="card stack">
        <p data-testid="visits-sum">
          {{ t('coverage.round', { n: visited, all: data.ties.length, day: date(data.last) }) }}
        </p>
        <ul class="list">
          <li v-for="it in data.ties" :key="it.id" class="row" data-testid="own-enterprise">
            <div class="what">
              <RouterLink class="link" :to="`/org/enterprises/${it.enterprise}`">{{
                it.enterpriseName
              }}</RouterLink>
              <p class="small quiet">{{ unit(it.unitKind, it.large) }} · {{ lastVisit(it.lastVisit) }}</p>
              <p v-if="isVisited(it)" class="row">
                <span class="tag pine">{{ t('coverage.visitedOn', { day: date(it.ownVisit!) }) }}</span>
                <Act
                  bare
                  :word="t('coverage.withdraw')"
                  :about="it.enterpriseName"
                  :run="() => recordVisit(it.enterprise, it.ownVisit)"
                  @done="load"
                />
              </p>
            </div>
            <Act
              v-if="it.ownVisit !== data.today"
              :word="t('coverage.visitedToday')"
              :about="it.enterpriseName"
              testid="visit"
              :run="() => recordVisit(it.enterprise)"
              @done="load"
            />
          </li>
        </ul>
        <p class="small quiet">{{ t('coverage.onlyTheDay') }}</p>
      </section>
    </template>
  </Frame>
</template>

<style scoped>
.what {
  flex: 1 1 11rem;
}
</style>
