<script setup lang="ts">
import { onMounted, shallowRef } from 'vue'
import { readClubs, unlinkClub, type ClubBranch, type ClubLinks } from './api'
import { requestId } from '@/shared/live/ids'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import { useFormat } from '@/shared/format/useFormat'

/** The branches that have taken a club on. */
const props = defineProps<{ id: string; name: string }>()
const { t, date } = useFormat()
const links = shallowRef<ClubLinks>()
const ending = shallowRef<ClubBranch>()
let request = requestId()

async function load() {
  links.value = await readClubs(props.id).catch(() => links.value)
}
onMounted(load)

async function end() {
  if (!ending.value) return
  await unlinkClub(ending.value.id, props.id, request)
  request = requestId()
  await load()
}
</script>

<template>
  <section v-if="links?.branches.length" class="card stack" data-testid="club-branches">
    <h2>{{ t('club.branches') }}</h2>
    <ul class="list">
      <li v-for="it in links.branches" :key="it.id" class="spread">
        <span
          >{{ it.name }}<br /><span class="small quiet">{{
            t('club.since', { d: date(it.since) })
          }}</span></span
        >
        <button v-if="it.mayEnd" type="button" class="link" data-testid="club-end" @click="ending = it">
          {{ t('club.end') }}<span class="sr-only"> {{ it.name }}</span>
        </button>
      </li>
    </ul>
    <ConfirmSheet
      v-if="ending"
      :title="t('club.end')"
      :text="t('club.endAsk', { name, branch: ending.name })"
      :confirm="t('club.end')"
      :run="end"
      @close="ending = undefined"
    />
  </section>
</template>
