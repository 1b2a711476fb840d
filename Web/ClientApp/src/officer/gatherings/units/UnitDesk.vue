<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import { useFormat } from '@/shared/format/useFormat'
import Tiles from './Tiles.vue'
import { tilesOf, type Tile } from './tiles'
import UnitSheet from './UnitSheet.vue'
import type { UnitsView } from './useUnits'

/** A large gathering by branch, for those who lead it. The slot holds the reminder for all. */
const props = defineProps<{ room: RoomView; units: UnitsView }>()
const { t, count } = useFormat()
const { all } = props.units
const find = (node?: string) => all.value.find((it) => it.node === node)
const level = ref<string>()
const top = computed(() => find(level.value) ?? all.value[0])
const above = computed(() => find(top.value?.above))
const tiles = computed(() => (top.value ? tilesOf(all.value, top.value.node) : []))
const openNode = shallowRef<string>()
const opened = computed(() => tiles.value.find((it) => it.node === openNode.value))
const open = (tile: Tile) => ((tile.isLevel ? level : openNode).value = tile.node)
</script>

<template>
  <section v-if="top" class="stack" :aria-label="t('units.title')" data-testid="console-units">
    <p v-if="above" class="row">
      <button type="button" class="link" data-testid="units-up" @click="level = above.node">
        ‹ {{ above.name }}
      </button>
      <b>{{ top.name }}</b>
    </p>
    <div class="head">
      <p>
        <b class="figure">{{ count(top.seats.inside) }}</b>
        <span class="quiet">{{
          t('units.summary', { expected: count(top.seats.expected), excused: count(top.seats.excused) })
        }}</span>
      </p>
      <slot v-if="!above" />
    </div>
    <Tiles :tiles="tiles" opens @open="open" />
    <UnitSheet v-if="opened" :room="room" :units="units" :tile="opened" @close="openNode = undefined" />
  </section>
</template>

<style scoped>
.head {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px 16px;
}
.head > p:first-child {
  flex: 1 1 18rem;
}
.head b {
  margin-inline-end: 8px;
  font-size: 2rem;
  line-height: 1.1;
}
</style>
