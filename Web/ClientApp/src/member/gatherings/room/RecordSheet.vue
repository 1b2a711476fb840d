<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { recordsPortably } from '@/member/gatherings/recording/recorder'
import { useRecorder } from '@/member/gatherings/recording/useRecorder'
import AudioPlayer from '@/member/gatherings/sound/AudioPlayer.vue'
import { uploadClip } from '@/shared/api/media'
import { refusalOf } from '@/shared/api/refusal'
import { LIMITS, type Clip, type Refusal } from '@/shared/api/wire'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Sheet from '@/shared/components/Sheet.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Records, plays back, sends. Closing it lets go of microphone and camera whatever it was doing. */
const props = defineProps<{ gathering: string; voice?: boolean }>()
const emit = defineEmits<{ close: []; done: [clip: Clip] }>()
const { t } = useFormat()
const { kind, running, made, seconds, fault, start, take, drop } = useRecorder(
  LIMITS.clipSeconds,
  LIMITS.videoSeconds,
)
/** The hub takes only videos that play on every phone. If this browser cannot record them, the phone's camera can. */
const needsCamera = !props.voice && !recordsPortably('video')
const KINDS = props.voice || needsCamera ? (['voice'] as const) : (['voice', 'video'] as const)
const progress = ref<number>()
const refusal = ref<Refusal>()
const camera = ref<HTMLInputElement>()
const tooBig = computed(
  () =>
    !!made.value && made.value.blob.size > (kind.value === 'voice' ? LIMITS.voiceBytes : LIMITS.videoBytes),
)
watch(made, () => (refusal.value = progress.value = undefined))

async function send() {
  const clip = made.value
  if (!clip || progress.value !== undefined) return
  progress.value = 0
  refusal.value = undefined
  try {
    emit(
      'done',
      await uploadClip(props.gathering, kind.value, clip.blob, (share) => (progress.value = share)),
    )
  } catch (error) {
    refusal.value = refusalOf(error)
    progress.value = undefined
  }
}
</script>

<template>
  <Sheet :title="t('room.record')" @close="emit('close')">
    <p class="small quiet">
      {{ t(voice ? 'room.recordHint' : 'room.recordHintVideo', { n: LIMITS.clipSeconds }) }}
    </p>
    <template v-if="running">
      <video
        v-if="kind === 'video'"
        :srcObject.prop="running.stream"
        muted
        autoplay
        playsinline
        :aria-label="t('room.video')"
      />
      <p class="figure" role="timer" data-testid="record-time" :data-seconds="seconds">
        {{ t('room.recording', { n: seconds }) }}
      </p>
      <button type="button" class="button primary wide" data-testid="record-stop" @click="running.stop()">
        {{ t('room.recordStop') }}
      </button>
    </template>
    <template v-else-if="made">
      <video v-if="kind === 'video'" controls playsinline :src="made.url" :aria-label="t('room.video')" />
      <AudioPlayer v-else :src="made.url" :blob="made.blob" :aria-label="t('room.voice')" />
      <p v-if="tooBig" class="small" role="alert">{{ t('room.recordTooBig') }}</p>
      <RefusalNote :refusal="refusal" />
      <p v-if="progress !== undefined" class="small" role="status">
        {{ t('room.uploading', { n: Math.round(progress * 100) }) }}
      </p>
      <button
        type="button"
        class="button primary wide"
        :disabled="tooBig || progress !== undefined"
        data-testid="record-send"
        @click="send"
      >
        {{ t('room.recordSend') }}
      </button>
      <button
        type="button"
        class="button wide"
        @click="needsCamera && kind === 'video' ? drop() : start(kind)"
      >
        {{ t('room.recordAgain') }}
      </button>
    </template>
    <template v-else>
      <p v-if="fault" class="small" role="alert">{{ t(fault) }}</p>
      <button
        v-for="it in KINDS"
        :key="it"
        type="button"
        class="button wide"
        :data-testid="`record-${it}`"
        @click="start(it)"
      >
        {{ t(it === 'voice' ? 'room.recordVoice' : 'room.recordVideo') }}
      </button>
      <template v-if="needsCamera">
        <button type="button" class="button wide" @click="camera?.click()">{{ t('room.camera') }}</button>
        <input
          ref="camera"
          type="file"
          hidden
          accept="video/*"
          capture="user"
          data-testid="record-camera"
          @change="camera?.files?.[0] && take(camera.files[0])"
        />
      </template>
    </template>
    <button type="button" class="button wide" @click="emit('close')">{{ t('act.cancel') }}</button>
  </Sheet>
</template>

<style scoped>
audio,
video {
  width: 100%;
  max-height: 40dvh;
  border-radius: var(--r-m);
}
video {
  background: #000;
}
</style>
