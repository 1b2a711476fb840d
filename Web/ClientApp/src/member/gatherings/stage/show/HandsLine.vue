<script setup lang="ts">
import type { RoomView } from '@/member/gatherings/room/useRoom'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { nameOf } from '@/shared/pages/people'

/** Raised hands for a chair, whose queue a picture has pushed aside. */
const props = defineProps<{ room: RoomView }>()
const { queue } = props.room
const { refusal, submit: giveFloor } = useCommand(async (member: string) => {
  await props.room.run('GiveFloor', member)
})
</script>

<template>
  <div v-if="queue[0]" class="row hands" data-testid="stage-hands">
    <span class="small" role="status">
      {{ $t('stage.screen.hands', { n: queue.length, name: nameOf(queue[0]) }) }}
    </span>
    <button type="button" class="link small" @click="giveFloor(queue[0].member)">
      {{ $t('stage.screen.giveFloor') }}
    </button>
    <RefusalNote :refusal="refusal" />
  </div>
</template>

<style scoped>
.hands {
  flex: none;
  gap: 0 12px;
  padding: 2px 12px;
}
</style>
