<script setup lang="ts">
import { computed, ref } from 'vue'
import Sheet from '@/shared/components/Sheet.vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import AgendaList from './AgendaList.vue'
import Gists from './Gists.vue'
import Observers from './Observers.vue'
import Officiants from './Officiants.vue'

/** The line at the top of a room: the current item, and who sits in. The 记录人 writes from here. */
const props = defineProps<{ room: RoomView }>()
const { proceedings, brief, isOpen, me, id } = props.room
const item = computed(() => proceedings.value.agenda[proceedings.value.current - 1])
const records = computed(() => proceedings.value.recorder?.member === me && brief.value?.state !== 'signed')
const open = ref(false)
</script>

<template>
  <section :aria-label="$t('agenda.title')">
    <div v-if="proceedings.agenda.length" class="spread">
      <p role="status" data-testid="agenda-current">
        <template v-if="item">
          <span class="small quiet">{{
            $t('agenda.current', { n: proceedings.current, of: proceedings.agenda.length })
          }}</span>
          <b>{{ item.title }}</b>
        </template>
        <b v-else-if="isOpen">{{ $t('agenda.rollCall') }}</b>
      </p>
      <button type="button" class="button soft slim" data-testid="agenda-open" @click="open = true">
        {{ $t(records ? 'agenda.record' : 'agenda.title') }}
      </button>
    </div>
    <Observers :people="proceedings.observers" />
    <Sheet v-if="open" :title="$t('agenda.title')" @close="open = false">
      <Officiants :proceedings="proceedings" :summoner="brief?.summoner ?? ''" />
      <Gists v-if="records" :gathering="id" :proceedings="proceedings" all />
      <AgendaList v-else :proceedings="proceedings" />
      <button type="button" class="button wide" @click="open = false">{{ $t('act.close') }}</button>
    </Sheet>
  </section>
</template>

<style scoped>
[role='status'] {
  min-width: 0;
  overflow-wrap: anywhere;
}
[role='status'] span {
  margin-right: 8px;
}
.slim {
  flex: none;
}
</style>
