<script setup lang="ts">
import { shallowRef } from 'vue'
import { get } from '@/shared/api/http'
import { useFormat } from '@/shared/format/useFormat'
import { useWords } from '@/shared/i18n'
import { useEvent } from '@/shared/live/useEvent'
import { useNotice } from '@/shared/live/useNotice'
import { useReader } from '@/shared/reading/useReader'
import { ProseText } from './ProseText'

/** The item on top of a gathering. It unfolds in place, so that reading does not mean leaving the room. */
const props = defineProps<{ gathering: string }>()
const { t } = useFormat()
const { data: studied, load } = useReader(
  async () => {
    await useWords(['study'])
    return get('/api/gatherings/{id}/item', { id: props.gathering })
  },
  { when: () => false },
)
const open = shallowRef(false)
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
