<script setup lang="ts">
import { ref } from 'vue'
import { secondsOf } from '@/member/gatherings/recording/recorder'
import { uploadClip, uploadFile } from '@/shared/api/media'
import { refusalOf } from '@/shared/api/refusal'
import { LIMITS, type Refusal } from '@/shared/api/wire'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { fromField, toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import { useLive } from '@/shared/stores/live'

/** What only chats have: files and longer videos, the tag of a good deed, and for officers a notice with its date. */
const props = defineProps<{ chat: string; officer: boolean }>()
const also = defineModel<{ good?: boolean; until?: number }>({ required: true })
const WEEK_MS = 7 * 86_400_000
const { t } = useFormat()
const live = useLive()
const progress = ref<number>()
const fault = ref<string>()
const refusal = ref<Refusal>()

const endOf = (date: string) => fromField(`${date}T00:00`) + 86_400_000 - 60_000
const dateOf = (at: number) => toField(at).slice(0, 10)

async function chosen(event: Event) {
  const input = event.target as HTMLInputElement
  const file = input.files?.[0]
  input.value = ''
  if (!file) return
  fault.value = refusal.value = undefined
  const seconds = file.type.startsWith('video/') ? await secondsOf(file) : undefined
  const plays = !!seconds && seconds <= LIMITS.videoSeconds && file.size <= LIMITS.videoBytes
  if (!plays && file.size > LIMITS.fileBytes) {
    fault.value = seconds ? 'chat.videoTooBig' : 'chat.fileTooBig'
    return
  }
  const told = (share: number) => (progress.value = share)
  progress.value = 0
  try {
    const clip =
      plays &&
      (await uploadClip(props.chat, 'video', file, seconds, told).catch((error) => {
        // A video that would not play on every phone can still be sent as a file.
        if (refusalOf(error).rule !== 'media.recording-type' || file.size > LIMITS.fileBytes) throw error
      }))
    if (clip) live.send(props.chat, { text: '', clip })
    else live.send(props.chat, { text: '', file: await uploadFile(props.chat, file, told) })
  } catch (error) {
    refusal.value = refusalOf(error)
  } finally {
    progress.value = undefined
  }
}
</script>

<template>
  <div class="extras">
    <p v-if="progress !== undefined" class="small" role="status">
      {{ t('room.uploading', { n: Math.round(progress * 100) }) }}
    </p>
    <p v-if="fault" class="small wrong" role="alert">{{ t(fault) }}</p>
    <RefusalNote :refusal="refusal" />
    <div class="row">
      <label class="chip small">
        <input
          type="file"
          class="sr-only"
          :disabled="progress !== undefined"
          data-testid="chat-file"
          @change="chosen"
        />
        {{ t('chat.file') }}
      </label>
      <button
        type="button"
        class="chip small"
        :aria-pressed="!!also.good"
        data-testid="chat-good"
        @click="also = { ...also, good: !also.good || undefined }"
      >
        {{ t('chat.good') }}
      </button>
      <template v-if="officer">
        <button
          type="button"
          class="chip small"
          :aria-pressed="!!also.until"
          data-testid="chat-announce"
          @click="also = { ...also, until: also.until ? undefined : endOf(dateOf(Date.now() + WEEK_MS)) }"
        >
          {{ t('chat.notice') }}
        </button>
        <label v-if="also.until" class="small until">
          {{ t('chat.until') }}
          <input
            type="date"
            class="input"
            :value="dateOf(also.until)"
            :min="dateOf(Date.now())"
            required
            @change="also = { ...also, until: endOf(($event.target as HTMLInputElement).value) }"
          />
        </label>
      </template>
    </div>
  </div>
</template>

<style scoped>
.extras {
  max-width: 760px;
  margin: 0 auto 8px;
}
.chip {
  display: inline-flex;
  align-items: center;
  min-height: 2.2rem;
  padding: 2px 14px;
  border: 1px solid var(--edge);
  border-radius: var(--r-s);
  cursor: pointer;
}
.chip:focus-within {
  outline: 3px solid var(--indigo);
}
.chip[aria-pressed='true'] {
  border-color: var(--ink);
  background: var(--ink);
  color: var(--paper);
}
.until {
  display: flex;
  align-items: center;
  gap: 6px;
}
.until input {
  width: auto;
  min-height: 2.2rem;
  padding: 2px 8px;
}
.wrong {
  color: var(--ochre);
}
</style>
