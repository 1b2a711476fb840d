<script setup lang="ts">
import { computed } from 'vue'
import RecentRow from '@/member/now/RecentRow.vue'
import { readNode } from '@/shared/api/gatherings'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useEvent } from '@/shared/live/useEvent'
import { useLoaded } from '@/shared/pages/useLoaded'
import { useNowStore } from '@/shared/stores/now'
import { useSession } from '@/shared/stores/session'

/** 会议: what runs and is planned wherever the reader holds a post, what ended lately, and the way to call another. */
const { t, term, dayClock } = useFormat()
const session = useSession()
const now = useNowStore()
const { data, refusal, load } = useLoaded(async () => {
  void now.load()
  const nodes = await Promise.allSettled(
    [...new Set(session.offices.map((it) => it.node))].map((id) => readNode(id)),
  )
  return nodes.flatMap((it) => (it.status === 'fulfilled' ? [...it.value.live, ...it.value.planned] : []))
})
const coming = computed(() => {
  const all = [...(data.value ?? []), ...(now.view?.live ?? []), ...(now.view?.planned ?? [])]
  return [...new Map(all.map((it) => [it.id, it])).values()].sort((a, b) => a.opensAt - b.opensAt)
})
useEvent('news', () => void load())
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ t('nav.meetings') }}</h1>
    <RouterLink class="button primary" to="/summon" data-testid="meetings-summon">{{
      t('org.summon')
    }}</RouterLink>
    <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="load" />
    <section v-else-if="data" class="card stack">
      <h2>{{ t('org.coming') }}</h2>
      <p v-if="!coming.length" class="quiet">{{ t('org.nonePlanned') }}</p>
      <ul class="list">
        <li v-for="it in coming" :key="it.id">
          <RouterLink class="link" :to="it.state === 'open' ? `/room/${it.id}` : `/meeting/${it.id}`">{{
            it.topic
          }}</RouterLink>
          <p class="small quiet">
            {{ it.state === 'open' ? t('org.now') : dayClock(it.opensAt) }} · {{ term('type', it.type) }} ·
            {{ it.nodeName }}
          </p>
        </li>
      </ul>
    </section>
    <section v-if="now.view?.recent.length" class="card stack">
      <h2>{{ t('org.lately') }}</h2>
      <ul class="list">
        <RecentRow v-for="it in now.view.recent" :key="it.id" :brief="it" />
      </ul>
    </section>
    <RouterLink v-if="session.isOfficer" class="button" to="/org/ledger">{{
      t('org.allMeetings')
    }}</RouterLink>
  </div>
</template>
