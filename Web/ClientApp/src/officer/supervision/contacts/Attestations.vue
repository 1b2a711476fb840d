<script setup lang="ts">
import { usePages } from '@/member/supervision/selections/usePages'
import { get } from '@/shared/api/http'
import { useNotice } from '@/shared/live/useNotice'
import ListPage from '@/shared/pages/ListPage.vue'
import AttestationRow from './AttestationRow.vue'

const list = usePages((skip) => get('/api/attestations', { skip }))
useNotice(['contact'], list.load)
</script>

<template>
  <ListPage
    :lead="$t('contacts.attestations.lead')"
    :list="list"
    :empty="$t('contacts.attestations.none')"
    :more="$t('act.more')"
  >
    <template #filters>
      <p>
        <RouterLink class="link" to="/org/enterprises">{{ $t('contacts.attestations.start') }}</RouterLink>
      </p>
    </template>
    <template #default="{ items }">
      <ul class="card list">
        <AttestationRow v-for="it in items" :key="it.id" :line="it" @done="list.load" />
      </ul>
    </template>
  </ListPage>
</template>
