<script setup lang="ts">
import { shallowRef } from 'vue'
import { useReader } from '@/shared/reading/useReader'
import { readClubs, unlinkClub, type ClubBranch } from './api'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import { useFormat } from '@/shared/format/useFormat'

/** The branches that have taken a club on. */
const props = defineProps<{ id: string; name: string }>()
const { t, date } = useFormat()
const ending = shallowRef<ClubBranch>()

const { data: links, load } = useReader(() => readClubs(props.id), { key: () => props.id })

async function end() {
  if (!ending.value) return
  await unlinkClub(ending.value.id, props.id)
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
