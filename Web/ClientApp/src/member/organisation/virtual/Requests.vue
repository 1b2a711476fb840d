<script setup lang="ts">
import { computed, watch } from 'vue'
import { useCommands } from '@/shared/forms/useCommand'
import { useReader } from '@/shared/reading/useReader'
import { readRequests, type Run } from './api'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import PersonName from '@/shared/pages/PersonName.vue'

/** Who asks to join, for who leads; read again as soon as the hub says that one more has asked. */
const props = defineProps<{
  id: string
  waiting: number
  run: Run
}>()
const { t, term, dayClock } = useFormat()

const { data, load } = useReader(() => readRequests(props.id), { key: () => props.id })
const list = computed(() => data.value?.requests ?? [])
const { act, busy, fault: refusal } = useCommands(load)
const answer = (member: string, agree: boolean) => act(() => props.run('answer', { member, agree }))
watch(() => props.waiting, load)
</script>

<template>
  <section class="card stack" data-testid="virtual-requests">
    <h2>{{ t('virtual.requests') }}</h2>
    <RefusalNote :refusal="refusal" />
    <p v-if="!list.length" class="quiet">{{ t('virtual.noRequests') }}</p>
    <ul class="list">
      <li v-for="it in list" :key="it.member" class="request">
        <span>
          <strong><PersonName :of="it" /></strong>
          <span class="small quiet">{{ term('category', it.category) }} · {{ dayClock(it.at) }}</span>
        </span>
        <span class="row">
          <button
            type="button"
            class="button slim primary"
            :disabled="busy"
            data-testid="request-agree"
            @click="answer(it.member, true)"
          >
            {{ t('virtual.agree') }}
          </button>
          <button
            type="button"
            class="button slim"
            :disabled="busy"
            data-testid="request-refuse"
            @click="answer(it.member, false)"
          >
            {{ t('virtual.refuse') }}
          </button>
        </span>
      </li>
    </ul>
  </section>
</template>

<style scoped>
.request {
  display: flex;
  flex-wrap: wrap;
  justify-content: space-between;
  align-items: center;
  gap: 10px;
}
.request > span:first-child > * {
  display: block;
}
</style>
