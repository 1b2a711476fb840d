<script setup lang="ts">
import { computed } from 'vue'
import { mediaPath, thumbPath } from '@/shared/api/media'
import type { ConsultationEntry } from '@/shared/api/wire'
import { useFormat } from '@/shared/format/useFormat'
import { LinkedText } from '@/member/gatherings/room/LinkedText'
import { nameOf } from '@/shared/pages/people'

const props = defineProps<{ item: ConsultationEntry; own: boolean; read: boolean }>()
const emit = defineEmits<{ view: [] }>()
const { t, dayClock } = useFormat()
const note = computed(() => {
  const { k, v, name, whoName } = props.item
  return t(`ask.note.${k === 'rated' ? (v ? 'ratedYes' : 'ratedNo') : k}`, { name, who: whoName ?? '' })
})
</script>

<template>
  <article v-if="item.k === 'message'" class="said" :class="{ own }" data-testid="consultation-message">
    <p class="small quiet">{{ own ? t('room.me') : nameOf(item) }} <time>{{ dayClock(item.at) }}</time></p>
    <div class="bubble">
      <button v-if="item.pic" type="button" class="picture" @click="emit('view')">
        <img
          :src="thumbPath(item.pic.media)"
          :alt="t('room.picture')"
          :width="item.pic.w"
          :height="item.pic.h"
        />
      </button>
      <a
        v-if="item.file"
        class="link"
        :href="mediaPath(item.file.media)"
        :download="item.file.name"
        data-testid="message-file"
        >{{ item.file.name }}</a
      >
      <p v-if="item.text"><LinkedText :text="item.text" /></p>
    </div>
    <p v-if="own && read" class="small quiet" data-testid="consultation-read">{{ t('ask.read') }}</p>
  </article>
  <p v-else class="note small quiet" data-testid="consultation-note" :data-kind="item.k">
    {{ note }} <time>{{ dayClock(item.at) }}</time>
  </p>
</template>

<style scoped>
.said {
  display: grid;
  gap: 3px;
  justify-items: start;
  justify-self: start;
  max-width: min(84%, 560px);
}
.own {
  justify-items: end;
  justify-self: end;
}
.bubble {
  min-width: 0;
  padding: 8px 13px;
  border: 1px solid var(--line);
  border-radius: 4px 16px 16px;
  background: var(--surface);
  white-space: pre-wrap;
}
.own .bubble {
  border-color: transparent;
  border-radius: var(--r-m) 4px 16px 16px;
  background: var(--own);
}
.picture {
  display: block;
  padding: 0;
}
img {
  display: block;
  width: auto;
  height: auto;
  max-width: 100%;
  max-height: 220px;
  border-radius: var(--r-m);
  background: var(--sunken);
}
.note {
  justify-self: center;
  text-align: center;
}
</style>
