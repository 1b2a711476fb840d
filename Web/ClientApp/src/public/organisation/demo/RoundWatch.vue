<script setup lang="ts">
import { onScopeDispose, watchEffect } from 'vue'
import { useRoom } from '@/member/gatherings/room/useRoom'
import type { RoundNotice } from '@/shared/api/schema'

/** Tells the guide the stage of the round, from the room that the page below it has open. */
const props = defineProps<{ gathering: string; watching: boolean }>()
const emit = defineEmits<{ stage: [stage?: RoundNotice['stage']] }>()
const { proceedings } = useRoom(props.gathering, props.watching)
watchEffect(() => emit('stage', proceedings.value.round?.stage))
onScopeDispose(() => emit('stage'))
</script>

<template>
  <span hidden />
</template>
