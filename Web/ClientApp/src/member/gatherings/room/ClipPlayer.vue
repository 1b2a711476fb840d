<script setup lang="ts">
import { ref } from 'vue'
import AudioPlayer from '@/member/gatherings/sound/AudioPlayer.vue'
import { mediaPath } from '@/shared/api/media'
import type { Clip } from '@/shared/api/wire'
import { useFormat } from '@/shared/format/useFormat'

/** The browser's own player, with a label that says kind, length and size before anything is loaded. */
defineProps<{ clip: Clip; by: string }>()
const { t, count } = useFormat()
const missing = ref(false)
</script>

<template>
  <figure data-testid="clip" :data-kind="clip.kind">
    <figcaption class="small">
      {{ t('room.clip', { kind: t(`room.${clip.kind}`), n: clip.seconds }) }}
      <span class="quiet">{{ t('room.clipSize', { n: count(Math.ceil(clip.bytes / 1024)) }) }}</span>
    </figcaption>
    <video
      v-if="clip.kind === 'video'"
      controls
      playsinline
      preload="none"
      :src="mediaPath(clip.media)"
      :aria-label="t('room.clipBy', { name: by, kind: t('room.video'), n: clip.seconds })"
      @error="missing = true"
    />
    <AudioPlayer
      v-else
      preload="none"
      :src="mediaPath(clip.media)"
      :aria-label="t('room.clipBy', { name: by, kind: t('room.voice'), n: clip.seconds })"
      @error="missing = true"
    />
    <p v-if="missing" class="small quiet">{{ t('room.missing') }}</p>
  </figure>
</template>

<style scoped>
figure {
  display: grid;
  gap: 4px;
}
audio {
  width: 240px;
  max-width: 100%;
}
video {
  width: 280px;
  max-width: 100%;
  max-height: 260px;
  border-radius: var(--r-m);
  background: #000;
}
</style>
