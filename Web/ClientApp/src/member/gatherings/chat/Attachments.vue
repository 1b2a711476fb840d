<script setup lang="ts">
import { ref, shallowRef, watch } from 'vue'
import { isOutage, refusalOf } from '@/shared/api/refusal'
import { reconnects } from '@/shared/api/unreachable'
import type { Refusal } from '@/shared/api/wire'
import Icon from '@/shared/components/Icon.vue'
import { useFormat } from '@/shared/format/useFormat'
import type { Draft } from '@/shared/live/outbox'
import { useLive } from '@/shared/stores/live'
import { attach, goesAsVideo, isTooBig } from './attach'
import type { Attachment } from './attachment'
import { sizeOf } from './size'

/** The files above the composer. Once Send is pressed they go up one by one, each as a message of its own. */
const props = defineProps<{ gathering: string; files: Attachment[] }>()
const { t, say } = useFormat()
const live = useLive()
const current = shallowRef<Attachment>()
const progress = ref(0)
const sentAsFile = shallowRef<{ name: string; why: Refusal }>()
const next = () => props.files.find((it) => it.message && !it.gone && !isTooBig(props.gathering, it.file))

/** Those that could not reach the hub, each with what goes along. They go when it is back. */
const cutOff = new Map<Attachment, Partial<Draft>>()
watch(reconnects, () => cutOff.forEach((message, it) => (it.message ??= message)))

async function send(it: Attachment, message: Partial<Draft>) {
  cutOff.delete(it)
  current.value = it
  progress.value = 0
  it.refusal = undefined
  try {
    const { content, whyFile } = await attach(props.gathering, it.file, (share) => (progress.value = share))
    if (it.gone) return
    live.send(props.gathering, { text: '', ...message, ...content })
    if (whyFile) sentAsFile.value = { name: it.file.name, why: whyFile }
    it.gone = true
  } catch (error) {
    it.refusal = refusalOf(error)
    if (isOutage(it.refusal)) cutOff.set(it, message)
  } finally {
    it.message = current.value = undefined
  }
}

// A loop, so that the rest still go after the member has turned to another page.
async function sendAll() {
  for (let it = next(); it?.message && !current.value; it = next()) await send(it, it.message)
}
watch(next, sendAll, { immediate: true })

function faultOf({ file, refusal }: Attachment) {
  if (isTooBig(props.gathering, file))
    return t(goesAsVideo(props.gathering, file) ? 'chat.videoTooBig' : 'chat.fileTooBig')
  return refusal && say(refusal)
}

function stateOf(it: Attachment) {
  if (it !== current.value) return it.message ? t('room.queued') : sizeOf(it.file.size)
  return progress.value < 1
    ? t('room.uploading', { n: Math.round(progress.value * 100) })
    : t('chat.processing')
}
</script>

<template>
  <ul v-if="files.length || sentAsFile" class="small">
    <li v-if="sentAsFile">
      <p role="status">{{ t('chat.sentAsFile', { name: sentAsFile.name, why: say(sentAsFile.why) }) }}</p>
      <button type="button" :aria-label="t('act.close')" @click="sentAsFile = undefined">
        <Icon name="close" />
      </button>
    </li>
    <li v-for="(it, at) in files" :key="at" data-testid="attachment">
      <div>
        <b>{{ it.file.name }}</b>
        <p v-if="faultOf(it)" class="wrong" role="alert">{{ faultOf(it) }}</p>
        <p v-else class="quiet" role="status">{{ stateOf(it) }}</p>
      </div>
      <button type="button" :aria-label="t('chat.remove', { name: it.file.name })" @click="it.gone = true">
        <Icon name="close" />
      </button>
    </li>
  </ul>
</template>

<style scoped>
ul {
  max-height: 30vh;
  overflow-y: auto;
  border-radius: var(--r-m);
  background: var(--sunken);
}
li {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 42px;
  align-items: center;
  padding: 4px 2px 4px 12px;
  overflow-wrap: break-word;
}
button {
  height: 42px;
  line-height: 0;
}
.wrong {
  color: var(--ochre);
}
</style>
