<script setup lang="ts">
import { computed, ref } from 'vue'
import ReasonSheet, { type Reasoned } from '@/later/services/ReasonSheet.vue'
import StintLine from '@/later/services/volunteering/StintLine.vue'
import { useCommands } from '@/shared/forms/useCommand'
import Pending from '@/shared/pages/Pending.vue'
import { post } from '@/shared/api/http'
import type { Stint } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useGet } from '@/shared/reading/useGet'
import Quotas from './Quotas.vue'
import Shortfall from './Shortfall.vue'

/** Stints that the officer's units host. */
const { t } = useFormat()
const { data, refusal, load } = useGet('/api/volunteering/hosted')
const { act, fault } = useCommands(load)
useNotice(['desk'], load)
const step = ref<Reasoned>()
const waiting = computed(() => data.value?.stints.filter((it) => it.state === 'reported') ?? [])
const confirmed = computed(() => data.value?.stints.filter((it) => it.state === 'confirmed') ?? [])

const confirm = (id: string) =>
  act(() => post('/api/volunteering/stints/{id}/decide', { confirm: true }, { id }))
function refuse({ id, name, work }: Stint) {
  step.value = {
    title: `${name} · ${work}`,
    hint: t('volunteering.refuseHint'),
    send: (reason) => post('/api/volunteering/stints/{id}/decide', { confirm: false, reason }, { id }),
  }
}
</script>

<template>
  <div class="page with-side">
    <div class="stack">
      <PageTitle />
      <Pending v-if="!data" :refusal="refusal" @retry="load" />
      <section v-else class="card stack">
        <h2>{{ t('volunteering.toConfirm') }}</h2>
        <p class="small quiet">
          {{ t(waiting.length ? 'volunteering.confirmHint' : 'volunteering.nothingWaits') }}
        </p>
        <RefusalNote :refusal="fault" />
        <ul class="list">
          <StintLine v-for="it in waiting" :key="it.id" :stint="it" named>
            <button type="button" class="button slim" data-testid="stint-confirm" @click="confirm(it.id)">
              {{ t('volunteering.confirm') }}
            </button>
            <button type="button" class="button slim soft" @click="refuse(it)">
              {{ t('volunteering.refuse') }}
            </button>
          </StintLine>
        </ul>
      </section>
      <details v-if="confirmed.length" class="card fold">
        <summary>{{ t('volunteering.states.confirmed') }}</summary>
        <ul class="list">
          <StintLine v-for="it in confirmed" :key="it.id" :stint="it" named>
            <button type="button" class="button slim soft" @click="refuse(it)">
              {{ t('volunteering.takeBack') }}
            </button>
          </StintLine>
        </ul>
      </details>
      <ReasonSheet v-if="step" :step="step" :reload="load" @close="step = undefined" />
    </div>
    <div class="stack">
      <Quotas />
      <Shortfall :confirmed="confirmed.length" />
    </div>
  </div>
</template>
