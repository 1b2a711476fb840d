<script setup lang="ts">
import StateBlock from '@/shared/components/StateBlock.vue'
import { useNotice } from '@/shared/live/useNotice'
import AppealLink from '@/shared/pages/AppealLink.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import Pending from '@/shared/pages/Pending.vue'
import { useGet } from '@/shared/reading/useGet'
import ChangeList from './ChangeList.vue'

/** What officers have changed about the reader, and what waits for the reader's consent. */
const { data, refusal, load } = useGet('/api/me/roster-changes')
useNotice(['roster-change'], () => void load())
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <Pending v-if="!data" :refusal="refusal" @retry="load" />
    <StateBlock v-else-if="!data.length" class="card" :text="$t('roll.noneOwn')" />
    <template v-else>
      <ChangeList :changes="data" own @changed="load" />
      <p v-if="data.some((it) => it.state === 'done')"><AppealLink /></p>
    </template>
  </div>
</template>
