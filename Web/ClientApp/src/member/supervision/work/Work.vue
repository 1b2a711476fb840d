<script setup lang="ts">
import { ref } from 'vue'
import { get, post } from '@/shared/api/http'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import ListPage from '@/shared/pages/ListPage.vue'
import { pageOf } from '@/shared/pages/offsets'
import { useGet } from '@/shared/reading/useGet'
import { usePaged } from '@/shared/reading/usePaged'
import { useSession } from '@/shared/stores/session'
import ResultRow from './ResultRow.vue'
import ResultSheet from './ResultSheet.vue'
import Statement from './Statement.vue'

/** The member's results, what they state of their work, and the bulletins that name them. */
const { t } = useFormat()
const session = useSession()
const list = usePaged(async (_, from) =>
  pageOf(await get('/api/results', { offset: Number(from ?? 0) }), from),
)
const { data: stated } = useGet('/api/me/work')
const { data: namings, load } = useGet('/api/me/namings')
useNotice(['result'], list.load)
useNotice(['bulletin'], load)
const [entering, leaving] = [ref(false), ref('')]
const leave = () => post('/api/results/{id}/leave', {}, { id: leaving.value }).then(list.load)
</script>

<template>
  <ListPage :lead="t('work.lead')" :list="list" :empty="t('work.none')" :more="t('act.more')">
    <template #filters>
      <button type="button" class="button primary" data-testid="result-new" @click="entering = true">
        {{ t('work.enter') }}
      </button>
    </template>
    <template #default="{ items }">
      <ul class="card list">
        <ResultRow v-for="it in items" :key="it.id" :result="it">
          <button
            v-if="it.people.some((one) => one.member === session.me?.member)"
            type="button"
            class="button slim"
            @click="leaving = it.id"
          >
            {{ t('work.wrong') }}
          </button>
        </ResultRow>
      </ul>
    </template>
    <template #below>
      <Statement v-if="stated" :stated="stated" />
      <section v-if="namings?.length" class="card stack">
        <h2>{{ t('work.named') }}</h2>
        <ul class="list">
          <li v-for="it in namings" :key="it.id">
            <RouterLink class="link" :to="`/bulletins/${it.id}`">{{ it.title }}</RouterLink>
            <p class="small quiet">{{ t(`work.names.${it.agreed ?? 'asked'}`) }}</p>
          </li>
        </ul>
      </section>
      <ResultSheet v-if="entering" @close="entering = false" @entered="list.load" />
      <ConfirmSheet
        v-if="leaving"
        :title="t('work.wrong')"
        :text="t('work.wrongLine')"
        :confirm="t('work.leave')"
        :run="leave"
        @close="leaving = ''"
      />
    </template>
  </ListPage>
</template>
