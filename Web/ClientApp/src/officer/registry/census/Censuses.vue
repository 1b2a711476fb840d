<script setup lang="ts">
import { computed, onMounted, ref, shallowRef } from 'vue'
import { useRouter } from 'vue-router'
import { openCensus, readCensuses, type CensusBrief } from '@/member/registry/census/api'
import { refusalOf } from '@/shared/api/refusal'
import type { Refusal } from '@/shared/api/wire'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { fromField, toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import { randomId } from '@/shared/live/ids'
import { useSession } from '@/shared/stores/session'
import PageTitle from '@/shared/pages/PageTitle.vue'
import CensusPanel from './Census.vue'

/** Every census that reaches the officer's organisation, a form for a new one, and the one chosen. */
defineProps<{ id?: string }>()
const WEEK_MS = 7 * 24 * 3_600_000
const { t, dayClock } = useFormat()
const [session, router] = [useSession(), useRouter()]
const offices = computed(() => session.me?.offices ?? [])
const node = ref(offices.value[0]?.node ?? '')
const censuses = shallowRef<CensusBrief[]>()
const refusal = ref<Refusal>()
const wrong = ref<Refusal>()
const title = ref('')
const closes = ref(toField(Date.now() + WEEK_MS))
const busy = ref(false)
// Kept over retries: sent twice it opens one.
let fresh = `c-${randomId()}`

async function load() {
  try {
    censuses.value = await readCensuses(node.value)
    refusal.value = undefined
  } catch (error) {
    refusal.value = refusalOf(error)
  }
}
async function open() {
  busy.value = true
  wrong.value = undefined
  try {
    const made = await openCensus({
      id: fresh,
      node: node.value,
      title: title.value,
      closesAt: fromField(closes.value),
    })
    fresh = `c-${randomId()}`
    title.value = ''
    await Promise.all([load(), router.push(`/census/${made.id}`)])
  } catch (error) {
    wrong.value = refusalOf(error)
  } finally {
    busy.value = false
  }
}
onMounted(load)
</script>

<template>
  <div class="page split" :class="{ chosen: id }">
    <div class="stack">
      <PageTitle />
      <p class="quiet">{{ t('census.lead') }}</p>
      <section class="card stack">
        <h2>{{ t('census.list') }}</h2>
        <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load" />
        <Loading v-else-if="!censuses" />
        <p v-else-if="!censuses.length" class="quiet">{{ t('census.none') }}</p>
        <ul v-else class="list">
          <li v-for="it in censuses" :key="it.id" class="spread">
            <RouterLink
              class="link"
              :to="`/census/${it.id}`"
              :aria-current="it.id === id ? 'true' : undefined"
              >{{ it.title }}</RouterLink
            >
            <span class="small quiet">{{
              it.closedAt
                ? t('census.closedAt', { at: dayClock(it.closedAt) })
                : t('census.until', { at: dayClock(it.closesAt) })
            }}</span>
          </li>
        </ul>
      </section>
      <form class="card stack" @submit.prevent="open">
        <h2>{{ t('census.start') }}</h2>
        <label class="field">
          <span>{{ t('census.node') }}</span>
          <select v-model="node" class="input" data-testid="census-node" @change="load">
            <option v-for="it in offices" :key="it.node + it.role" :value="it.node">{{ it.nodeName }}</option>
          </select>
        </label>
        <label class="field">
          <span>{{ t('census.name') }}</span>
          <input
            v-model="title"
            class="input"
            maxlength="60"
            required
            :placeholder="t('census.nameExample')"
            data-testid="census-title"
          />
        </label>
        <label class="field">
          <span>{{ t('census.closes') }}</span>
          <input v-model="closes" type="datetime-local" class="input" />
        </label>
        <RefusalNote v-if="wrong" :refusal="wrong" />
        <button class="button primary" data-testid="census-open" :aria-busy="busy">
          {{ t('census.open') }}
        </button>
      </form>
    </div>
    <div>
      <CensusPanel v-if="id" :id="id" :key="id" @changed="load" />
      <StateBlock v-else :text="t('census.choose')" />
    </div>
  </div>
</template>
