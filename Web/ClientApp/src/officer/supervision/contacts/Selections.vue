<script setup lang="ts">
import { usePages } from '@/member/supervision/selections/usePages'
import { get } from '@/shared/api/http'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import ListPage from '@/shared/pages/ListPage.vue'
import PolicyCard from './PolicyCard.vue'

const { t, date } = useFormat()
const list = usePages((skip) => get('/api/selections', { skip }))
useNotice(['contact'], list.load)
</script>

<template>
  <ListPage
    :lead="t('selections.lead')"
    :list="list"
    :empty="t('contacts.selections.none')"
    :more="t('act.more')"
  >
    <template #filters>
      <p><RouterLink class="link" to="/org/enterprises">{{ t('contacts.selections.start') }}</RouterLink></p>
    </template>
    <template #default="{ items }">
      <ul class="card list">
        <li v-for="it in items" :key="it.id" class="spread" data-testid="selection">
          <div>
            <RouterLink class="link" :to="`/org/selections/${it.id}`">{{ it.title }}</RouterLink>
            <p class="small quiet">{{ it.enterprise }} · {{ date(it.at) }}</p>
          </div>
          <span class="tag" :class="{ pine: it.state === 'done' }">{{
            t(`contacts.selections.states.${it.takesApplications ? 'public' : it.state}`)
          }}</span>
        </li>
      </ul>
    </template>
    <template #below><PolicyCard /></template>
  </ListPage>
</template>
