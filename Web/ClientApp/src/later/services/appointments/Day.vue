<script setup lang="ts">
import { computed, ref } from 'vue'
import { useOpenPage } from '@/later/services/useOpenPage'
import { useCommands } from '@/shared/forms/useCommand'
import Pending from '@/shared/pages/Pending.vue'
import { post } from '@/shared/api/http'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import { useGet } from '@/shared/reading/useGet'
import Own from './Own.vue'

/** The slots of one day. A tap books one. */
const props = defineProps<{ id: string }>()
const { t, day, clock } = useFormat()
const { data, refusal, load } = useGet('/api/duty-days/{id}', () => ({ id: props.id }))
useOpenPage(['slots'], load, () => props.id)
useNotice(['activity'], load, () => props.id)
const { act, fault } = useCommands(load)
const chosen = ref<string>()
const service = computed(
  () => data.value?.services.find((it) => it.id === chosen.value) ?? data.value?.services[0],
)

const book = (at: number) =>
  act(() => post('/api/duty-days/{id}/book', { at, service: service.value?.id }, { id: props.id }))
const wait = (waits: boolean) => act(() => post('/api/duty-days/{id}/wait', { waits }, { id: props.id }))
</script>

<template>
  <div class="page narrow stack">
    <Pending v-if="!data" :refusal="refusal" @retry="load" />
    <template v-else>
      <h1>{{ data.day.agencyName }}</h1>
      <p class="quiet">
        {{ day(data.day.startsAt) }} {{ clock(data.day.startsAt) }}–{{ clock(data.day.endsAt) }} ·
        {{ data.day.place }}
      </p>
      <StateBlock
        v-if="!data.slots.length"
        class="card"
        data-testid="duty-over"
        :title="t(data.cancelled === undefined ? 'appointments.over' : 'appointments.cancelled')"
        :text="data.cancelled"
      />
      <section v-else class="card stack">
        <fieldset v-if="service">
          <legend class="legend">{{ t('appointments.service') }}</legend>
          <div class="choices">
            <label v-for="it in data.services" :key="it.id" class="choice"
              ><input type="radio" name="service" :checked="it === service" @change="chosen = it.id" /><span
                >{{ it.name }}</span
              ></label
            >
          </div>
        </fieldset>
        <p v-if="service?.papers.length" class="small quiet">
          {{ t('appointments.bring', { papers: service.papers.join(t('appointments.comma')) }) }}
        </p>
        <h2>{{ t('appointments.tap') }}</h2>
        <div class="slots">
          <button
            v-for="it in data.slots"
            :key="it.at"
            type="button"
            class="button"
            :class="it.state"
            :disabled="it.state !== 'free'"
            :aria-label="`${clock(it.at)} ${t(`appointments.slots.${it.state}`)}`"
            :data-testid="`slot-${it.state}`"
            @click="book(it.at)"
          >
            {{ clock(it.at) }}
          </button>
        </div>
        <RefusalNote :refusal="fault" />
        <p v-if="data.waits" class="small" role="status">{{ t('appointments.waiting') }}</p>
        <p v-if="data.waits || data.slots.some((it) => it.state === 'taken')">
          <button type="button" class="button slim soft" data-testid="slot-wait" @click="wait(!data.waits)">
            {{ t(data.waits ? 'appointments.stopWaiting' : 'appointments.wait') }}
          </button>
        </p>
        <p class="small quiet">{{ t('appointments.rule') }}</p>
      </section>
      <Own v-for="it in data.own" :key="it.id" :appointment="it" :reload="load" />
    </template>
  </div>
</template>

<style scoped>
.slots {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(4.25rem, 1fr));
  gap: 8px;
}
.slots .button {
  padding-inline: 0;
  opacity: 1;
}
.slots .taken {
  border-color: transparent;
  background: var(--sunken);
  color: var(--ink-2);
  font-weight: 400;
  text-decoration: line-through;
}
.slots .own {
  border-color: var(--ink);
  background: var(--ink);
  color: var(--surface);
}
</style>
