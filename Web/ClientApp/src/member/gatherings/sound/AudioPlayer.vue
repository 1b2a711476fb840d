<script setup lang="ts">
import { nextTick, onUnmounted, ref, watch } from 'vue'

/** The browser's own player. Where it cannot play Ogg Opus, the page decodes the file for it. */
const props = defineProps<{
  src: string
  /** What a `blob:` address stands for, which the content policy lets nobody fetch. */
  blob?: Blob
}>()
const emit = defineEmits<{ error: [] }>()
const element = ref<HTMLAudioElement>()
const decoded = ref<string>()
const isAskedToPlay = ref(false)

async function decode(): Promise<Blob | undefined> {
  const { oggToWave } = await import('./wave')
  if (props.blob) return oggToWave(props.blob)
  const answer = await fetch(props.src)
  if (answer.headers.get('Content-Type') === 'audio/ogg') return oggToWave(await answer.blob())
  await answer.body?.cancel()
}

async function failed() {
  const { src } = props
  const wave = decoded.value ? undefined : await decode().catch(() => undefined)
  if (src !== props.src || !element.value) return
  if (!wave) return emit('error')
  decoded.value = URL.createObjectURL(wave)
  await nextTick()
  if (isAskedToPlay.value) element.value?.play().catch(() => undefined)
}

function forget() {
  if (decoded.value) URL.revokeObjectURL(decoded.value)
  decoded.value = undefined
  isAskedToPlay.value = false
}
watch(() => props.src, forget)
onUnmounted(forget)
</script>

<template>
  <audio ref="element" controls :src="decoded ?? src" @play="isAskedToPlay = true" @error="failed" />
</template>
