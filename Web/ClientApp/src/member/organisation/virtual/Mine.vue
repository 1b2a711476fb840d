<script setup lang="ts">
import { useReader } from '@/shared/reading/useReader'
import { readOwn } from './api'
import Icon from '@/shared/components/Icon.vue'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import PageTitle from '@/shared/pages/PageTitle.vue'

/** The virtual branches and life groups one belongs to, and the ways to more. */
const { t, term, count } = useFormat()
const { data: own, refusal, load } = useReader(readOwn)
useNotice(['virtual-branch'], () => void load())
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <p class="quiet">{{ t('virtual.lead') }}</p>
    <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="load" />
    <Loading v-if="!own && !refusal" :rows="4" />
    <section v-if="own" class="card stack">
      <div class="spread">
        <h2>{{ t('virtual.mine') }}</h2>
        <span class="small quiet">{{ t('virtual.most', { n: own.most }) }}</span>
      </div>
      <StateBlock v-if="!own.branches.length" :text="t('virtual.none')" />
      <ul v-else class="list">
        <li v-for="it in own.branches" :key="it.id">
          <RouterLink :to="`/groups/${it.id}`" class="line" data-testid="own-virtual">
            <span>
              <strong>{{ it.name }}</strong>
              <span class="small quiet">{{ term('kind', it.kind) }} · {{ it.topic }}</span>
              <span class="row tags">
                <span v-if="it.leads" class="tag ink">{{ t('virtual.leads') }}</span>
                <span v-if="it.requested" class="tag ochre">{{ t('virtual.waiting') }}</span>
                <span v-if="it.requests" class="tag ochre">{{
                  t('virtual.requestsN', { n: it.requests })
                }}</span>
                <span v-if="it.electing" class="tag ochre">{{ t('virtual.electing') }}</span>
                <span v-if="it.state === 'suspended'" class="tag ochre">{{ t('virtual.suspendedTag') }}</span>
                <span v-if="!it.requested" class="tag">{{
                  t('common.people', { n: count(it.members) })
                }}</span>
              </span>
            </span>
            <Icon name="chevron" />
          </RouterLink>
        </li>
      </ul>
    </section>
    <nav class="ways" :aria-label="t('virtual.title')">
      <RouterLink class="button" to="/groups/new/virtual" data-testid="virtual-found">
        <Icon name="plus" />{{ t('virtual.found') }}
      </RouterLink>
      <RouterLink class="button" to="/groups/new/life" data-testid="group-found">
        <Icon name="plus" />{{ t('virtual.foundGroup') }}
      </RouterLink>
      <RouterLink class="button" to="/register" data-testid="virtual-find">{{
        t('virtual.find')
      }}</RouterLink>
      <RouterLink class="button" to="/groups/find" data-testid="group-find">{{
        t('virtual.findGroups')
      }}</RouterLink>
    </nav>
  </div>
</template>

<style scoped>
.ways {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 270px), 1fr));
  gap: 10px;
}
.line {
  display: flex;
  justify-content: space-between;
  align-items: center;
  gap: 12px;
  color: inherit;
  text-decoration: none;
}
.line > span > * {
  display: flex;
}
.tags {
  margin-top: 6px;
  gap: 6px;
}
</style>
