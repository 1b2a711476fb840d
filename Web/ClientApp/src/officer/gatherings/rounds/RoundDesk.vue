<script setup lang="ts">
import { computed } from 'vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import { useFormat } from '@/shared/format/useFormat'
import DeskRound from './DeskRound.vue'
import OpenRoundButton from './OpenRoundButton.vue'

/** 大家说 on the console: the way to a first round, or the latest one. */
const props = defineProps<{ room: RoomView; chairs: boolean }>()
const { t } = useFormat()
const round = computed(() => props.room.proceedings.value.round)
</script>

<template>
  <section class="stack" data-testid="console-round">
    <DeskRound
      v-if="round && round.stage !== 'empty'"
      :key="round.number"
      :room="room"
      :round="round"
      :chairs="chairs"
    />
    <div v-else class="card stack">
      <div class="spread">
        <h2>{{ t('rounds.title') }}</h2>
        <OpenRoundButton v-if="chairs" :room="room" :label="t('rounds.desk.open')" />
      </div>
      <p class="small quiet">{{ t(round ? 'rounds.stage.empty' : 'rounds.desk.lead') }}</p>
    </div>
    <RouterLink v-if="round && round.number > 1" class="link small" :to="`/discussion/${room.id}`">{{
      t('rounds.desk.earlier')
    }}</RouterLink>
  </section>
</template>
