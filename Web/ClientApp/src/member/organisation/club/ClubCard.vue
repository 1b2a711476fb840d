<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { useReader } from '@/shared/reading/useReader'
import { readClubs, unlinkClub, type Club } from './api'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import LinkSheet from './LinkSheet.vue'

/** The clubs of a branch, and what they add to its activity. Where there are none, only who may take one on sees it. */
const props = defineProps<{ id: string; name: string }>()
const { t, date, count } = useFormat()
const linking = ref(false)
const ending = shallowRef<Club>()

const { data: links, load } = useReader(() => readClubs(props.id), { key: () => props.id })
useNotice(
  ['organisation'],
  () => void load(),
  () => props.id,
)

async function end() {
  if (!ending.value) return
  await unlinkClub(props.id, ending.value.id)
  await load()
}
async function linked() {
  linking.value = false
  await load()
}
</script>

<template>
  <section v-if="links && (links.clubs.length || links.mayLink)" class="card stack" data-testid="clubs">
    <div class="spread">
      <h2>{{ t('club.title') }}</h2>
      <button v-if="links.mayLink" type="button" class="link" data-testid="club-link" @click="linking = true">
        {{ t('club.link') }}
      </button>
    </div>
    <p v-if="links.activity" class="small quiet" data-testid="club-activity">
      {{
        t('club.activity', {
          year: String(links.activity.year),
          all: count(links.activity.own + links.activity.byClubs),
          own: count(links.activity.own),
          clubs: count(links.activity.byClubs),
        })
      }}
    </p>
    <p v-if="!links.clubs.length" class="quiet">{{ t('club.none') }}</p>
    <ul v-else class="list">
      <li v-for="it in links.clubs" :key="it.id" data-testid="club">
        <p class="spread">
          <RouterLink class="link name" :to="`/groups/${it.id}`">{{ it.name }}</RouterLink>
          <button v-if="links.mayLink" type="button" class="link" data-testid="club-end" @click="ending = it">
            {{ t('club.end') }}<span class="sr-only"> {{ it.name }}</span>
          </button>
        </p>
        <p class="small quiet">
          {{ it.topic }} · {{ t('club.held', { n: count(it.held) })
          }}<template v-if="it.lastAt"> · {{ t('club.last', { d: date(it.lastAt) }) }}</template>
        </p>
      </li>
    </ul>
    <LinkSheet v-if="linking" :branch="id" @linked="linked" @close="linking = false" />
    <ConfirmSheet
      v-if="ending"
      :title="t('club.end')"
      :text="t('club.endAsk', { name: ending.name, branch: name })"
      :confirm="t('club.end')"
      :run="end"
      @close="ending = undefined"
    />
  </section>
</template>

<style scoped>
.name {
  overflow-wrap: anywhere;
}
</style>
