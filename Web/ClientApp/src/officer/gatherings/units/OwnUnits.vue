<script setup lang="ts">
import { computed, ref } from 'vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import { useFormat } from '@/shared/format/useFormat'
import { absentOf } from './tiles'
import UnitSheet from './UnitSheet.vue'
import { useUnits } from './useUnits'

/** A branch's officer in the room of a level above: a line for their own people, which opens their names. */
const props = defineProps<{ room: RoomView }>()
const { t, count } = useFormat()
const units = useUnits(props.room.id, props.room.seat, () => true)
const tiles = computed(() =>
  units.own.value.map(({ node, name, seats }) => ({
    node,
    name,
    here: seats.inside,
    expected: seats.expected,
    absent: absentOf(seats),
  })),
)
const openNode = ref<string>()
const opened = computed(() => tiles.value.find((it) => it.node === openNode.value))
</script>

<template>
  <div v-if="tiles.length">
    <button
      v-for="it in tiles"
      :key="it.node"
      type="button"
      class="own small"
      aria-haspopup="dialog"
      data-testid="own-unit"
      @click="openNode = it.node"
    >
      <b class="cut">{{ it.name }}</b>
      <b class="figure">{{ count(it.here) }}/{{ count(it.expected) }}</b>
      <span class="more">{{
        it.absent ? t('units.absent', { n: count(it.absent) }) : t('units.names')
      }}</span>
    </button>
    <UnitSheet
      v-if="opened"
      :room="room"
      :units="units"
      :tile="opened"
      with-below
      @close="openNode = undefined"
    />
  </div>
</template>

<style scoped>
.own {
  display: flex;
  align-items: center;
  gap: 8px;
  width: 100%;
  min-height: 2.75rem;
  padding: 0;
}
.more {
  flex: none;
  margin-inline-start: auto;
  color: var(--indigo);
  font-weight: 600;
}
</style>
