<script setup lang="ts">
import { ref } from 'vue'
import { LIMITS } from '@/shared/api/wire'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import { useKeptText } from '@/shared/pages/useKeptText'
import type { RoomView } from '@/member/gatherings/room/useRoom'

/** What was decided, and the way to put one more decision on record. */
const props = defineProps<{ room: RoomView }>()
const { decisions } = props.room
const writing = ref(false)

const { text } = useKeptText(`decision.${props.room.id}`)
async function record(decision: string) {
  await props.room.run('Decide', decision)
  text.value = ''
}
</script>

<template>
  <section class="card stack">
    <div class="spread">
      <h2>{{ $t('room.decided') }}</h2>
      <button type="button" class="button soft slim" data-testid="console-decide" @click="writing = true">
        {{ $t('console.decide') }}
      </button>
    </div>
    <ol v-if="decisions.length">
      <li v-for="it in decisions" :key="it.s">{{ it.text }}</li>
    </ol>
    <ConfirmSheet
      v-if="writing"
      v-model="text"
      :title="$t('console.decide')"
      :ask="$t('console.decision')"
      :limit="LIMITS.decision"
      :confirm="$t('console.decide')"
      :run="record"
      @close="writing = false"
    />
  </section>
</template>

<style scoped>
ol {
  padding-left: 1.5em;
  list-style: decimal;
}
</style>
