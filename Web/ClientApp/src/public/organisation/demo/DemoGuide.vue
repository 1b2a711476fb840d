<script setup lang="ts">
import { computed, defineAsyncComponent, shallowRef, watch } from 'vue'
import { useRoute } from 'vue-router'
import { readPoints } from '@/shared/api/points'
import type { RoundNotice } from '@/shared/api/schema'
import Icon from '@/shared/components/Icon.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { useReader } from '@/shared/reading/useReader'
import { tabStorage } from '@/shared/storage'
import { useLive } from '@/shared/stores/live'
import { useNowStore } from '@/shared/stores/now'
import { usePoints } from '@/shared/stores/points'
import { useSession } from '@/shared/stores/session'
import { enterAs, TOUR_ROLE } from './enter'
import { TOUR, tour } from './lazy'
import { texts } from './texts'

/** One line that leads through the demo's first minute: the seat, a round, a point, the console. */
const props = defineProps<{ gathering: string }>()
const RoundWatch = defineAsyncComponent(() => import('./RoundWatch.vue'))
const chairs = tabStorage.getItem(TOUR_ROLE) === 'headquarters'
const route = useRoute()
const { connection } = useLive()
const [session, points, now] = [useSession(), usePoints(), useNowStore()]

const { data: ledger, load } = useReader(() => readPoints(), { isLive: true })
/** The ledger's last entry when this visit began: earlier visitors have used the same account. */
const before = shallowRef<number>()
watch(ledger, (it) => (before.value ??= it?.entries[0]?.seq ?? 0))
watch(() => points.known, load)
const earned = computed(
  () =>
    ledger.value?.entries
      .filter((it) => it.source.gathering === props.gathering && it.seq > before.value!)
      .reduce((sum, it) => sum + it.points, 0) ?? 0,
)
const lecture = computed(() => now.view?.live.find((it) => it.type === 'lesson'))
// 今天 reads it itself. The path is also '/' until the first page has loaded.
watch(
  () => route.path !== '/',
  (isElsewhere) => isElsewhere && now.load(),
  { immediate: true },
)
const isAtConsole = computed(() => route.path === `/console/${props.gathering}`)
const isInRoom = computed(() => route.path === `/room/${props.gathering}`)
const stage = shallowRef<RoundNotice['stage']>()
const step = computed(() => {
  if (isAtConsole.value && !chairs) return 'console'
  if (isAtConsole.value) return stage.value === 'empty' ? 'published' : (stage.value ?? 'seating')
  if (isInRoom.value && (stage.value === 'writing' || stage.value === 'judging')) return 'takePart'
  if (isInRoom.value) return earned.value ? 'earned' : 'speak'
  return route.path === '/' && now.view?.live.some((it) => it.id === props.gathering) ? 'called' : undefined
})
const {
  busy,
  refusal,
  submit: becomeSecretary,
} = useCommand(async () => {
  // Or the console would name the member as disconnected.
  await connection.invoke('Leave', props.gathering).catch(() => undefined)
  await enterAs('secretary')
})

function close() {
  tabStorage.removeItem(TOUR)
  tour.value = null
}
</script>

<template>
  <RoundWatch
    v-if="isInRoom || (isAtConsole && chairs)"
    :key="route.path"
    :gathering="gathering"
    :watching="isAtConsole"
    @stage="stage = $event"
  />
  <aside v-if="step" class="guide small" :aria-label="texts.guide" :data-step="step" data-testid="demo-guide">
    <div role="status">
      <b v-if="step === 'earned'" data-testid="demo-point">{{ $t('points.earned', { n: earned }) }}</b>
      {{ texts.step[step] }}
      <b v-if="step !== 'earned' && ledger?.today"
        >{{ texts.today }} {{ $t('points.earned', { n: ledger.today }) }}</b
      >
      <RefusalNote :refusal="refusal" />
    </div>
    <RouterLink
      v-if="step === 'called'"
      class="button slim"
      :to="`/${chairs ? 'console' : 'room'}/${gathering}`"
      >{{ texts.toSeat }}</RouterLink
    >
    <RouterLink
      v-else-if="step === 'console' && (!earned || lecture)"
      class="button slim"
      :to="`/room/${earned ? lecture?.id : gathering}`"
      data-testid="demo-next"
      >{{ earned ? texts.toLecture : texts.toRoom }}</RouterLink
    >
    <RouterLink
      v-else-if="step === 'published' && lecture"
      class="button slim"
      :to="`/room/${lecture.id}`"
      data-testid="demo-next"
      >{{ texts.toLecture }}</RouterLink
    >
    <template v-else-if="step === 'earned'">
      <RouterLink
        v-if="session.isOfficer"
        class="button slim"
        :to="`/console/${gathering}`"
        data-testid="demo-next"
        >{{ texts.toConsole }}</RouterLink
      >
      <button
        v-else
        type="button"
        class="button slim"
        :aria-busy="busy"
        data-testid="demo-next"
        @click="becomeSecretary"
      >
        {{ texts.toSecretary }}
      </button>
    </template>
    <button type="button" class="close" :aria-label="$t('act.close')" @click="close">
      <Icon name="close" />
    </button>
  </aside>
</template>

<style scoped>
.guide {
  display: flex;
  flex: none;
  align-items: center;
  padding: 4px 0 4px 12px;
  border-bottom: 1px solid var(--line);
  background: var(--sunken);
}
.button {
  flex: none;
  margin-left: 12px;
}
.close {
  display: grid;
  flex: none;
  place-items: center;
  width: 44px;
  height: 44px;
  margin-left: auto;
}
</style>
