<script setup lang="ts">
import type { LiveRoom } from '@/shared/api/wire'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'

defineProps<{ rooms: LiveRoom[] }>()
const { t, count, clock } = useFormat()
</script>

<template>
  <section class="card stack">
    <h2>{{ t('operate.live') }}</h2>
    <StateBlock v-if="!rooms.length" :text="t('operate.noLive')" />
    <ul v-else class="list">
      <li v-for="room in rooms" :key="room.id" class="room">
        <RouterLink class="link" :to="`/console/${room.id}`">{{ room.topic }}</RouterLink>
        <p class="small quiet">{{ room.nodeName }} · {{ t('operate.until', { t: clock(room.closesAt) }) }}</p>
        <p class="row small">
          <span class="tag ink">{{ t('operate.connected', { n: count(room.connections) }) }}</span>
          <span class="tag">{{
            t('operate.turnout', { present: count(room.present), expected: count(room.expected) })
          }}</span>
          <span class="tag">{{ t('operate.entries', { n: count(room.head), rate: count(room.rate) }) }}</span>
        </p>
      </li>
    </ul>
  </section>
</template>

<style scoped>
.room {
  display: grid;
  gap: 4px;
}
</style>
