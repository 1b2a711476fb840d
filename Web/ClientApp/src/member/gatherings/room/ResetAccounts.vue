<script setup lang="ts">
import { computed, onUnmounted, ref, watch } from 'vue'
import { AwaitingConfirmation, OwnerChecks } from '@/member/organisation/account/ownerCards'
import { useLive } from '@/shared/stores/live'
import { useSession } from '@/shared/stores/session'
import type { RoomView } from './useRoom'

/** Gets a reset account confirmed during a meeting. A crowd loads none of this until somebody asks. */
const LIFE_MEETINGS = ['organisationalLife', 'democraticLife']
const MAX_SMALL_MEETING = 200

const props = defineProps<{ room: RoomView }>()
const session = useSession()
const isAsked = ref(false)
const isAwaiting = computed(() => !!session.me?.awaitsConfirmation)
const mayBeNeeded = computed(() => {
  const { brief, seat, holdsVotes, counts } = props.room
  const isFormal = holdsVotes.value || LIFE_MEETINGS.includes(brief.value?.type ?? '')
  return seat.value?.officer || (isFormal && (counts.value?.expected ?? 0) <= MAX_SMALL_MEETING)
})
onUnmounted(
  useLive().connection.on('notice', ({ kind, id }) => {
    if (kind !== 'owner-checks') return
    if (id === session.me?.member) void session.load()
    else isAsked.value = true
  }),
)
watch(isAwaiting, () => props.room.session.join(true))
</script>

<template>
  <div class="reset">
    <AwaitingConfirmation v-if="isAwaiting" />
    <OwnerChecks v-else-if="room.isOpen.value && (isAsked || mayBeNeeded)" in-room />
  </div>
</template>

<style scoped>
.reset {
  flex: none;
  max-height: 30vh;
  overflow-y: auto;
}
.reset > :deep(.card) {
  padding: 8px 12px;
  border-radius: 0;
  background: var(--ochre-soft);
}
</style>
