<script setup lang="ts">
import { computed } from 'vue'
import AdminPage from '@/admin/admin/AdminPage.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useGet } from '@/shared/reading/useGet'
import Channel from './Channel.vue'
import ProviderErrors from './ProviderErrors.vue'

/** How messages get out. */
const { t } = useFormat()
const { data, refusal, load } = useGet('/api/admin/channels')
const needsAction = computed(() => data.value?.errors.some((it) => it.kind === 'lasting' && !it.endedAt))
</script>

<template>
  <AdminPage :lead="t('channels.lead')" :data="data" :refusal="refusal" @reload="load">
    <ProviderErrors v-if="data && needsAction" :errors="data.errors" />
    <StateBlock
      v-if="data?.channels.every((it) => it.channel === 'webPush')"
      class="card"
      :text="t('channels.none')"
    />
    <Channel
      v-for="it in data?.channels"
      :key="it.channel"
      :figures="it"
      :address="data?.addresses.find((own) => own.channel === it.channel)?.address ?? ''"
      @change="load"
    />
    <ProviderErrors v-if="data?.errors.length && !needsAction" :errors="data.errors" />
  </AdminPage>
</template>
