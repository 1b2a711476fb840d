<script setup lang="ts">
import AdminPage from '@/admin/admin/AdminPage.vue'
import TokenList from '@/member/organisation/programs/TokenList.vue'
import { del, get } from '@/shared/api/http'
import { useFormat } from '@/shared/format/useFormat'
import { useReader } from '@/shared/reading/useReader'
import Webhooks from './Webhooks.vue'

/** Other programs: those that call the hub, and those that it calls. */
const { t } = useFormat()
const { data, refusal, load } = useReader(() =>
  Promise.all([get('/api/admin/tokens'), get('/api/admin/webhooks')]),
)
const revoke = (id: string) => del('/api/admin/tokens/{id}', { id }).then(load)
</script>

<template>
  <AdminPage :data="data" :refusal="refusal" @reload="load">
    <template v-if="data">
      <section class="card stack">
        <h2>{{ t('tokens.tokens') }}</h2>
        <p class="small quiet">{{ t(data[0].length ? 'tokens.whose' : 'tokens.none') }}</p>
        <TokenList :tokens="data[0]" :revoke="revoke" />
        <a class="link" href="/api/reference" target="_blank" rel="noopener">{{ t('programs.reference') }}</a>
      </section>
      <Webhooks :webhooks="data[1]" @change="load" />
    </template>
  </AdminPage>
</template>
