<script setup lang="ts">
import { useFormat } from '@/shared/format/useFormat'
import { shortName, type Tile } from './tiles'

/** One tile for each organisation. All look alike, however many have come. */
defineProps<{ tiles: Tile[]; opens?: boolean }>()
defineEmits<{ open: [tile: Tile] }>()
const { t, count } = useFormat()
</script>

<template>
  <ul class="tiles">
    <li v-for="it in tiles" :key="it.node">
      <component
        :is="opens ? 'button' : 'div'"
        :type="opens ? 'button' : undefined"
        class="tile"
        :title="it.name"
        data-testid="unit-tile"
        :data-node="it.node"
        @click="$emit('open', it)"
      >
        <span class="name">{{ it.isRest ? t('units.rest', { name: it.name }) : shortName(it.name) }}</span>
        <span class="tiny quiet figure"
          >{{ count(it.here) }}/{{ count(it.expected)
          }}<span v-if="it.isLevel" aria-hidden="true"> ›</span></span
        >
        <span class="share" aria-hidden="true"
          ><i v-if="it.here" :style="{ width: `${(100 * it.here) / it.expected}%` }"
        /></span>
      </component>
    </li>
  </ul>
</template>

<style scoped>
.tiles {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(5.875rem, 1fr));
  gap: 8px;
}
.tile {
  display: flex;
  flex-direction: column;
  align-items: stretch;
  gap: 2px;
  width: 100%;
  height: 100%;
  padding: 10px 10px 12px;
  border-radius: var(--r-s);
  background: var(--surface);
  text-align: start;
}
button.tile:hover {
  box-shadow: inset 0 0 0 1px var(--edge);
}
/* Two lines at most, so that sixty tiles fit whatever their names. */
.name {
  flex: auto;
  display: -webkit-box;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
  overflow: hidden;
  font-size: 0.9375rem;
  line-height: 1.3;
  overflow-wrap: anywhere;
}
.share {
  display: flex;
  height: 8px;
  border-radius: 4px;
  background: var(--sunken);
}
i {
  border: 1px solid var(--rim);
  border-radius: 4px;
  background: var(--gold);
}
</style>
