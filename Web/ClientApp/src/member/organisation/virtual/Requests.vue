<script setup lang="ts">
import { ref, shallowRef, watch } from 'vue'
import { refusalOf } from '@/shared/api/refusal'
import { readRequests, type JoinRequest, type Run } from './api'
import type { Refusal } from '@/shared/api/wire'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Who asks to join, for who leads; read again as soon as the hub says that one more has asked. */
const props = defineProps<{
  id: string
  waiting: number
  run: Run
}>()
const { t, term, dayClock } = useFormat()
const list = shallowRef<JoinRequest[]>([])
const busy = ref(false)
const refusal = ref<Refusal>()

async function load() {
  try {
    list.value = (await readRequests(props.id)).requests
    refusal.value = undefined
  } catch (error) {
    refusal.value = refusalOf(error)
  }
}
watch(() => props.waiting, load, { immediate: true })

async function answer(member: string, agree: boolean) {
  busy.value = true
  try {
    await props.run('answer', { member, agree })
    list.value = list.value.filter((it) => it.member !== member)
    refusal.value = undefined
  } catch (error) {
    refusal.value = refusalOf(error)
    await load()
  } finally {
    busy.value = false
  }
}
</script>

<template>
  <section class="card stack" data-testid="virtual-requests">
    <h2>{{ t('virtual.requests') }}</h2>
    <RefusalNote :refusal="refusal" />
    <p v-if="!list.length" class="quiet">{{ t('virtual.noRequests') }}</p>
    <ul class="list">
      <li v-for="it in list" :key="it.member" class="request">
        <span>
          <strong>{{ it.name }}</strong>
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
