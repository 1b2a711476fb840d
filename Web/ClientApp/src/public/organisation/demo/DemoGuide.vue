<script setup lang="ts">
import { computed, defineAsyncComponent, onScopeDispose, ref, shallowRef, watch } from 'vue'
import { useRoute } from 'vue-router'
import { readGathering } from '@/shared/api/gatherings'
import type { Proceedings } from '@/shared/api/schema'
import type { Brief } from '@/shared/api/wire'
import Icon from '@/shared/components/Icon.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { useEvent } from '@/shared/live/useEvent'
import { useReader } from '@/shared/reading/useReader'
import { tabStorage } from '@/shared/storage'
import { useLive } from '@/shared/stores/live'
import { startStory, TOUR_SEEN, TOUR_STORY, type Story } from './enter'
import { TOUR, tour } from './lazy'
import { findStep } from './steps'
import { texts } from './texts'

/** One line that tells a visitor of the demo the next step of their story. */
const props = defineProps<{ gathering: string }>()
const RoomWatch = defineAsyncComponent(() => import('./RoomWatch.vue'))
const story = (tabStorage.getItem(TOUR_STORY) ?? 'member') as Story
const route = useRoute()
const { connection } = useLive()

const { data: meeting, load } = useReader<Brief>(() => readGathering(props.gathering), {
  when: () => story !== 'branches' && props.gathering,
  isLive: true,
})
useEvent('news', ({ gathering }) => gathering.id === props.gathering && (meeting.value = gathering))
// What happened while the line was down was not pushed.
onScopeDispose(connection.onUp(() => meeting.value && load()))

const isWatched = computed(
  () => route.path === `/${story === 'chair' ? 'console' : 'room'}/${props.gathering}`,
)
const proceedings = shallowRef<Proceedings>()
const hasSeen = ref(tabStorage.getItem(TOUR_SEEN) !== null)
watch(
  () => story === 'branches' && route.query.cell,
  (cell) => cell && noteSeen(),
)
const step = computed(() =>
  findStep(story, {
    path: route.path,
    meeting: meeting.value,
    proceedings: proceedings.value,
    hasSeen: hasSeen.value,
  }),
)
const label = computed(() => step.value?.action && texts.value.action[step.value.action])

const { busy, refusal, submit } = useCommand(async (next: Story) => {
  // Or the meeting would keep a seat for somebody who has lost the connection.
  if (isWatched.value) await connection.invoke('Leave', props.gathering).catch(() => undefined)
  await startStory(next)
})

function noteSeen() {
  tabStorage.setItem(TOUR_SEEN, '1')
  hasSeen.value = true
}

function close() {
  tabStorage.removeItem(TOUR)
  tour.value = null
}
</script>

<template>
  <RoomWatch
    v-if="isWatched"
    :gathering="gathering"
    :watching="story === 'chair'"
    @moved="proceedings = $event"
  />
  <aside
    v-if="step"
    class="guide small"
    :aria-label="texts.guide"
    :data-step="step.name"
    data-testid="demo-guide"
  >
    <div class="says">
      <div role="status">
        {{ texts.step[step.name] }}
        <RefusalNote :refusal="refusal" />
      </div>
      <RouterLink v-if="step.to" class="button slim" :to="step.to" data-testid="demo-next">{{
        label
      }}</RouterLink>
      <a
        v-else-if="step.hall"
        class="button slim"
        :href="step.hall"
        target="_blank"
        data-testid="demo-next"
        @click="noteSeen"
        >{{ label }}</a
      >
      <button
        v-else-if="step.story"
        type="button"
        class="button slim"
        :aria-busy="busy"
        data-testid="demo-next"
        @click="submit(step.story)"
      >
        {{ label }}
      </button>
    </div>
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
.says {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  min-width: 0;
}
.says > div {
  margin: 4px 12px 4px 0;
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
