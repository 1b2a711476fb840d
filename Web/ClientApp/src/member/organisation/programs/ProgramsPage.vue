<script setup lang="ts">
import { ref } from 'vue'
import { del, post } from '@/shared/api/http'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useGet } from '@/shared/reading/useGet'
import SecretSheet from './SecretSheet.vue'
import TokenList from './TokenList.vue'
import TokenSheet from './TokenSheet.vue'

/** Other programs that act for the member: a calendar app, scripts, and the bots of the chats they lead. */
const { t, date } = useFormat()
const { data, refusal, load } = useGet('/api/me/tokens')
const adding = ref<'token' | 'bot'>()
const stopping = ref(false)
const shown = ref<{ kind: 'calendar' | 'token' | 'bot'; secret: string; node?: string }>()
async function show(it: typeof shown.value) {
  adding.value = undefined
  shown.value = it
  await load()
}
const calendar = useCommand(async () => show({ kind: 'calendar', ...(await post('/api/me/calendar', {})) }))
const revoke = (id: string) => del('/api/me/tokens/{id}', { id }).then(load)
const stop = () => del('/api/me/calendar').then(load)
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <template v-if="data">
      <section class="card stack">
        <h2>{{ t('programs.calendar.title') }}</h2>
        <p class="quiet">{{ t('programs.calendar.lead') }}</p>
        <template v-if="data.calendar && data.calendarUntil">
          <p v-if="data.calendarUntil > Date.now()">
            {{ t('programs.since', { day: date(data.calendar), until: date(data.calendarUntil) }) }}
          </p>
          <p v-else class="fault">{{ t('programs.calendar.ended', { day: date(data.calendarUntil) }) }}</p>
          <p class="small quiet">{{ t('programs.calendar.renewLine') }}</p>
        </template>
        <RefusalNote :refusal="calendar.refusal.value" />
        <button
          type="button"
          class="button"
          :aria-busy="calendar.busy.value"
          data-testid="calendar-add"
          @click="calendar.submit"
        >
          {{ t(data.calendar ? 'programs.calendar.renew' : 'programs.calendar.add') }}
        </button>
        <button
          v-if="data.calendar"
          type="button"
          class="button"
          data-testid="calendar-stop"
          @click="stopping = true"
        >
          {{ t('programs.stop') }}
        </button>
      </section>
      <section
        v-for="kind in data.chats.length ? (['token', 'bot'] as const) : (['token'] as const)"
        :key="kind"
        class="card stack"
      >
        <h2>{{ t(`programs.${kind}.title`) }}</h2>
        <p class="quiet">{{ t(`programs.${kind}.lead`) }}</p>
        <TokenList
          :tokens="data.tokens.filter((it) => !it.node === (kind === 'token'))"
          :chats="data.chats"
          :revoke="revoke"
        />
        <button type="button" class="button" :data-testid="`${kind}-add`" @click="adding = kind">
          {{ t(`programs.${kind}.add`) }}
        </button>
      </section>
      <TokenSheet
        v-if="adding"
        :chats="adding === 'bot' ? data.chats : undefined"
        @made="show({ kind: adding, ...$event })"
        @close="show(undefined)"
      />
    </template>
    <StateBlock v-else-if="refusal" class="card" :refusal="refusal" retry @retry="load" />
    <Loading v-else :rows="5" />
    <SecretSheet v-if="shown" v-bind="shown" @close="shown = undefined" />
    <ConfirmSheet
      v-if="stopping"
      :title="t('programs.stop')"
      :text="t('programs.stopped')"
      :confirm="t('programs.stop')"
      :run="stop"
      @close="stopping = false"
    />
  </div>
</template>
