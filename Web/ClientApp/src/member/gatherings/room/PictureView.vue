<script setup lang="ts">
import { onMounted, ref } from 'vue'
import { mediaPath } from '@/shared/api/media'
import Icon from '@/shared/components/Icon.vue'
import type { Picture } from '@/shared/api/wire'

defineProps<{ picture: Picture; by: string }>()
const emit = defineEmits<{ close: [] }>()
const dialog = ref<HTMLDialogElement>()
onMounted(() => dialog.value?.showModal())
</script>

<template>
  <dialog ref="dialog" :aria-label="`${$t('room.picture')} ${by}`" @close="emit('close')">
    <div class="scroll"><img :src="mediaPath(picture.media)" :alt="$t('room.picture')" /></div>
    <button type="button" :aria-label="$t('act.close')" @click="dialog?.close()">
      <Icon name="close" />
    </button>
  </dialog>
</template>

<style scoped>
dialog {
  width: 100vw;
  height: 100dvh;
  max-width: none;
  max-height: none;
  padding: 0;
  border: 0;
  background: #000;
}
.scroll {
  width: 100%;
  height: 100%;
  touch-action: pan-x pan-y pinch-zoom;
}
img {
  width: 100%;
  height: 100%;
  object-fit: contain;
}
button {
  position: absolute;
  inset: calc(12px + env(safe-area-inset-top)) 12px auto auto;
  width: 48px;
  height: 48px;
  line-height: 0;
  border-radius: 50%;
  background: rgb(0 0 0 / 60%);
  color: #fff;
}
</style>
