<script setup lang="ts">
import { onMounted, ref, shallowRef } from 'vue'
import { linkClub } from './api'
import { refusalOf } from '@/shared/api/refusal'
import { find, type Found } from '@/member/organisation/rights/api'
import { requestId } from '@/shared/live/ids'
import type { Refusal } from '@/shared/api/wire'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Sheet from '@/shared/components/Sheet.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Finds a club and takes it on. */
const props = defineProps<{ branch: string }>()
const emit = defineEmits<{ linked: []; close: [] }>()
const { t } = useFormat()
const words = ref('')
const found = shallowRef<Found[]>()
const busy = ref(false)
const refusal = ref<Refusal>()

let asked = 0

async function search() {
  const mine = ++asked
  refusal.value = undefined
  try {
    const { items } = await find('club', words.value.trim(), '')
    if (mine === asked) found.value = items
  } catch (error) {
    if (mine === asked) refusal.value = refusalOf(error)
  }
}
onMounted(search)

// Pressed again after a lost answer, the same club is asked for under the same id.
const requests = new Map<string, string>()
async function take(club: string) {
  if (busy.value) return
  busy.value = true
  refusal.value = undefined
  const request = requests.get(club) ?? requestId()
  requests.set(club, request)
  try {
    await linkClub(props.branch, club, request)
    emit('linked')
  } catch (error) {
    refusal.value = refusalOf(error)
  } finally {
    busy.value = false
  }
}
</script>

<template>
  <Sheet :title="t('club.link')" @close="emit('close')">
    <p class="small quiet">{{ t('club.lead') }}</p>
    <form class="stack" role="search" @submit.prevent="search">
      <label class="field">
        <span>{{ t('club.words') }}</span>
        <input v-model="words" class="input" type="search" maxlength="60" data-testid="club-words" />
      </label>
      <button class="button" data-testid="club-search">{{ t('club.search') }}</button>
    </form>
    <RefusalNote :refusal="refusal" />
    <Loading v-if="!found && !refusal" :rows="2" />
    <p v-else-if="found && !found.length" class="quiet" role="status">{{ t('club.nothing') }}</p>
    <ul v-else-if="found" class="list" aria-live="polite">
      <li v-for="it in found" :key="it.id" class="spread">
        <span>{{ it.name }}<br /><span class="small quiet">{{ it.line }}</span></span>
        <button type="button" class="button" :disabled="busy" data-testid="club-take" @click="take(it.id)">
          {{ t('club.take') }}<span class="sr-only"> {{ it.name }}</span>
        </button>
      </li>
    </ul>
  </Sheet>
</template>
