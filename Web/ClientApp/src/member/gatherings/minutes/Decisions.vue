<script setup lang="ts">
import { get } from '@/shared/api/http'
import { useFormat } from '@/shared/format/useFormat'
import ListPage from '@/shared/pages/ListPage.vue'
import { usePaged } from '@/shared/reading/usePaged'
import { useSession } from '@/shared/stores/session'
import Published from '@/member/supervision/work/Published.vue'

/** 党务公开: when the committees met, and the decisions they have published. */
const { t, term, date } = useFormat()
const list = usePaged(async (_, from) => {
  const { items, next } = await get('/api/decisions', { after: Number(from ?? 0) })
  return { items, next: next?.toString() }
})
const session = useSession()
</script>

<template>
  <ListPage
    :lead="t('minutes.public.lead')"
    :list="list"
    :empty="t('minutes.public.empty')"
    :more="t('act.more')"
  >
    <template #filters><Published v-if="session.has('records')" /></template>
    <template #default="{ items }">
      <ul class="list card" data-testid="decisions">
        <li v-for="(meeting, index) in items" :key="index" class="stack">
          <div>
            <b>{{ term('type', meeting.type) }} · {{ date(meeting.at) }}</b>
            <p class="small quiet">{{ meeting.organisation }}</p>
          </div>
          <p v-for="it in meeting.decisions" :key="it.decision">
            {{ it.text }}
            <span v-if="it.passed == null" class="tag">{{ t('minutes.public.noted') }}</span>
            <span v-else class="tag" :class="{ pine: it.passed }">{{
              t(it.passed ? 'minutes.public.passed' : 'minutes.public.failed')
            }}</span>
          </p>
        </li>
      </ul>
    </template>
  </ListPage>
</template>
