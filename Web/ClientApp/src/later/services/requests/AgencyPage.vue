<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { post } from '@/shared/api/http'
import { isLasting } from '@/shared/api/refusal'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { usePolledByCode } from '@/shared/reading/usePolled'
import OwnCode from '@/later/cases/OwnCode.vue'
import AgencyPart from './AgencyPart.vue'

/** What a personal link opens. Its code stands behind the `#`, which a browser sends to nobody. */
const route = useRoute()
const code = computed(() => route.hash.slice(1))
const { data, refusal, load } = usePolledByCode(
  () => post('/api/agency-link/parts', { code: code.value }),
  () => code.value,
)
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ data?.agencyName ?? $t('requests.link.title') }}</h1>
    <StateBlock
      v-if="refusal?.rule === 'request.not-found'"
      class="card"
      data-testid="link-ended"
      :text="$t('requests.link.ended')"
    />
    <template v-else>
      <StateBlock v-if="refusal" class="card" :refusal="refusal" :retry="!isLasting(refusal)" @retry="load" />
      <Loading v-else-if="!data" :rows="4" />
      <template v-if="data">
        <p class="quiet">{{ $t('requests.link.lead', { name: data.name }) }}</p>
        <StateBlock v-if="!data.parts.length" class="card" :text="$t('requests.link.none')" />
        <AgencyPart
          v-for="it in data.parts"
          :key="data.agencyName + it.case"
          :part="it"
          :code="code"
          @changed="load"
        />
        <RouterLink :to="{ path: '/services/duty', hash: route.hash }" class="link">{{
          $t('requests.link.duty')
        }}</RouterLink>
      </template>
    </template>
    <OwnCode v-if="data" kind="link" :code="code" @replaced="$router.replace({ hash: `#${$event}` })" />
  </div>
</template>
