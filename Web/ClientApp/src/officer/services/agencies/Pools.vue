<script setup lang="ts">
import { get } from '@/shared/api/http'
import type { Pool } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import { useNotice } from '@/shared/live/useNotice'
import { atLeast } from '@/officer/org/matters'
import { usePaged } from '@/shared/reading/usePaged'
import { settlePool } from './settlePool'

/** 请公安来讲一次？ One tap opens a summons that is filled in. */
const { t } = useFormat()
const { items, load } = usePaged(() => get('/api/service-pools'))
useNotice(['desk'], load)
const summons = (it: Pool) => ({
  path: '/summon',
  query: {
    node: it.node,
    pool: it.service,
    topic: t('agencies.pool.topic', { agency: it.agencyName, service: it.serviceName }),
  },
})

let passed = ''
const { refusal, submit } = useCommand(() => settlePool(passed).finally(load))
function pass(it: Pool) {
  passed = it.service
  void submit()
}
</script>

<template>
  <section v-for="it in items" :key="it.service" class="card stack" data-testid="pool">
    <div>
      <h2>{{ t('agencies.pool.ask', { agency: it.agencyName }) }}</h2>
      <p class="small quiet">
        {{ t('agencies.pool.why', { n: atLeast(it.people), service: it.serviceName }) }}
      </p>
    </div>
    <div class="row">
      <RouterLink :to="summons(it)" class="button slim" data-testid="pool-summon">{{
        t('agencies.pool.summon')
      }}</RouterLink>
      <button type="button" class="button soft slim" @click="pass(it)">{{ t('agencies.pool.pass') }}</button>
    </div>
  </section>
  <RefusalNote :refusal="refusal" />
</template>
