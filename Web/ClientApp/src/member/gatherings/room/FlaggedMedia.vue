<script setup lang="ts">
import { mediaPath } from '@/shared/api/media'
import type { Flagged } from '@/shared/api/wire'

/** Opens the picture, recording or file of a reported message, also after its author has recalled it. */
defineProps<{ message: Flagged }>()
</script>

<template>
  <a
    v-if="message.media"
    class="link small"
    :href="mediaPath(message.media)"
    target="_blank"
    rel="noopener"
    data-testid="flag-media"
    >{{ $t('room.flag.openMedia') }}</a
  >
</template>
