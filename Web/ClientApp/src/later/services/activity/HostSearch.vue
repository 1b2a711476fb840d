<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { ActivityHost, ActivityPage } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import ReasonSheet, { type Reasoned } from '../ReasonSheet.vue'
import { useCommands } from '@/shared/forms/useCommand'
import SeekSheet from './SeekSheet.vue'

/** Who is asked to host, and what organisers and units can do about it. Bids are in `Contest`. */
const props = defineProps<{ activity: ActivityPage; reload: () => Promise<unknown> }>()
const { t } = useFormat()
const { act, fault } = useCommands(props.reload)
const at = () => ({ id: props.activity.brief.id })
const [seeking, step] = [ref(false), ref<Reasoned>()]
const state = computed(() => props.activity.brief.state)
const searches = computed(() => state.value === 'seeking' && props.activity.brief.way !== 'bid')
const isOurs = (host: ActivityHost) => props.activity.may.answers.includes(host.node)
const declines = (host: ActivityHost) =>
  host.state !== 'declined' && (isOurs(host) || (host.state === 'asked' && props.activity.may.organises))
const hosts = computed(() => props.activity.hosts.filter((it) => state.value !== 'open' || declines(it)))

const accept = (unit: string) => act(() => post('/api/activities/{id}/host', { unit }, at()))
const rethink = () => act(() => post('/api/activities/{id}/rethink', {}, at()))
function decline({ node: unit, name }: ActivityHost) {
  step.value = {
    title: t('activity.declineAs', { name }),
    hint: t(props.activity.brief.way === 'rota' ? 'activity.staysFirst' : 'activity.declineHint'),
    send: (reason) => post('/api/activities/{id}/decline', { unit, reason }, at()),
  }
}
</script>

<template>
  <section
    v-if="state === 'proposed' || searches || hosts.length"
    class="card stack"
    :class="{ main: state !== 'open' }"
  >
    <p v-if="state === 'proposed'">{{ t('activity.awaits', { name: activity.brief.nodeName }) }}</p>
    <p v-else-if="searches">{{ t(`activity.wayHints.${activity.brief.way}`) }}</p>
    <ul class="list">
      <li v-for="it in hosts" :key="it.node" class="stack">
        <p class="spread">
          {{ it.name }}
          <span class="tag" :class="{ pine: it.state === 'agreed' }">{{
            t(it.enteredBy ? 'activity.passedOver' : `activity.hostStates.${it.state}`)
          }}</span>
        </p>
        <p v-if="it.enteredBy" class="small quiet">{{ t('activity.enteredBy', { name: it.enteredBy }) }}</p>
        <p v-if="it.reason" class="small quiet">{{ t('activity.because', { why: it.reason }) }}</p>
        <p v-if="declines(it)" class="row">
          <button
            v-if="it.state === 'asked' && isOurs(it)"
            type="button"
            class="button slim"
            data-testid="host-agree"
            @click="accept(it.node)"
          >
            {{ t('activity.agree') }}
          </button>
          <button type="button" class="button slim soft" data-testid="host-decline" @click="decline(it)">
            {{
              t(
                !isOurs(it)
                  ? 'activity.passOver'
                  : it.state === 'agreed'
                    ? 'activity.backOut'
                    : 'activity.decline',
              )
            }}
          </button>
        </p>
      </li>
    </ul>
    <button
      v-for="(it, nth) in activity.brief.way === 'claim' ? activity.may.units : []"
      :key="it.id"
      type="button"
      class="button"
      :class="{ primary: !nth }"
      data-testid="host-claim"
      @click="accept(it.id)"
    >
      {{ t('activity.claimAs', { name: it.name }) }}
    </button>
    <template v-if="activity.may.organises">
      <button
        v-if="state === 'proposed'"
        type="button"
        class="button primary"
        data-testid="activity-seek"
        @click="seeking = true"
      >
        {{ t('activity.seek') }}
      </button>
      <p v-else-if="searches">
        <button type="button" class="button slim" @click="rethink">{{ t('activity.rethink') }}</button>
      </p>
    </template>
  </section>
  <RefusalNote :refusal="fault" />
  <SeekSheet v-if="seeking" :activity="activity" :reload="reload" @close="seeking = false" />
  <ReasonSheet v-if="step" :step="step" :reload="reload" @close="step = undefined" />
</template>
