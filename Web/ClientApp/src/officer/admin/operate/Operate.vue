<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import PageTitle from '@/shared/pages/PageTitle.vue'
import Nodes from './Nodes.vue'
import Outside from './Outside.vue'
import Rooms from './Rooms.vue'
import Tiles from './Tiles.vue'
import { useOperate } from './useOperate'

const Charts = defineAsyncComponent(() => import('./Charts.vue'))
const { t } = useFormat()
const { rooms, nodes, moments, refusal, at, load } = useOperate()
</script>

<template>
  <div class="page stack">
    <PageTitle />
    <template v-if="!rooms">
      <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="load" />
      <Loading v-else :rows="8" />
    </template>
    <template v-else>
      <RefusalNote v-if="refusal" :refusal="refusal" />
      <template v-if="moments.length">
        <Tiles :moments="moments" :rooms="rooms.length" />
        <Charts :moments="moments" />
      </template>
      <StateBlock v-else class="card" :text="t('operate.noSamples')" />
      <div class="columns">
        <Rooms :rooms="rooms" />
        <Nodes :nodes="nodes" :at="at" />
        <Outside />
      </div>
    </template>
  </div>
</template>

<style scoped>
.page {
  max-width: 1280px;
  gap: 16px;
}
.columns {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 16px;
  align-items: start;
}
@media (min-width: 768px) {
  .columns {
    grid-template-columns: minmax(0, 1.4fr) minmax(0, 1fr);
  }
}
</style>
