<script setup lang="ts">
import { shallowRef } from 'vue'
import { get } from '@/shared/api/http'
import type { StudiedItem } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { useWords } from '@/shared/i18n'
import { useEvent } from '@/shared/live/useEvent'
import { useNotice } from '@/shared/live/useNotice'
import { ProseText } from './ProseText'

/** The item on top of a gathering. It unfolds in place, so that reading does not mean leaving the room. */
const props = defineProps<{ gathering: string }>()
const { t } = useFormat()
const studied = shallowRef<StudiedItem>()
const open = shallowRef(false)

async function load() {
  await useWords(['study'])
  // The room's own line says when the hub is out of reach, and a reconnect loads this again.
  studied.value = await get('/api/gatherings/{id}/item', { id: props.gathering }).catch(() => studied.value)
}
useNotice([], load)
useEvent('study', ({ id }) => id === studied.value?.page?.item.id && void load())
</script>

<template>
  <section v-if="studied?.linked" data-testid="room-item">
    <template v-if="studied.page?.text">
      <div class="spread">
        <b>{{ studied.page.item.title || t('study.columns.news') }}</b>
        <button type="button" class="button soft slim" :aria-expanded="open" @click="open = !open">
          {{ t(open ? 'study.together.fold' : 'study.together.unfold') }}
        </button>
      </div>
      <ProseText v-if="open" :text="studied.page.text.body" tabindex="0" />
    </template>
    <p v-else class="small quiet">{{ t('study.together.closed') }}</p>
  </section>
</template>

<style scoped>
.button {
  flex: none;
}
.prose {
  max-height: 40dvh;
  margin-top: 8px;
  overflow-y: auto;
}
</style>
