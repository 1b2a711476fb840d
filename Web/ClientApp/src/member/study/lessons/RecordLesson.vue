<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { recordsPortably, secondsOf } from '@/member/gatherings/recording/recorder'
import { WaitsFor } from '@/member/core/flows/lazy'

import { useRecorder } from '@/member/gatherings/recording/useRecorder'
import SpeakSecurely from '@/member/gatherings/secure/SpeakSecurely.vue'
import { ProseText } from '@/member/study/ProseText'
import AudioPlayer from '@/member/gatherings/sound/AudioPlayer.vue'
import { get } from '@/shared/api/http'
import BarHeader from '@/shared/components/BarHeader.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'
import { randomId } from '@/shared/live/ids'
import { useGet } from '@/shared/reading/useGet'
import { useReader } from '@/shared/reading/useReader'
import { MAX_BYTES, lengthOf, MAX_SECONDS } from './lesson'
import { useLessonOutbox } from './outbox'
import Sending from './Sending.vue'

/** Record, listen, record again, send. A lesson that the hub refused comes back here with its recording. */
const { t } = useFormat()
const { query } = useRoute()
const router = useRouter()
const outbox = useLessonOutbox()
const { kind, running, converting, made, seconds, fault, start, take, drop } = useRecorder(MAX_SECONDS)
const title = ref('')
const item = ref(query.item?.toString())
const call = ref(query.call?.toString())
const camera = ref<HTMLInputElement>()
const files = ref<HTMLInputElement>()
const { data: overview } = useGet('/api/lessons/overview')
const { data: script, refusal } = useReader(
  async () => (item.value ? get('/api/study/items/{id}', { id: item.value }) : undefined),
  { key: () => item.value },
)
const refused = computed(() => (outbox.refusal ? outbox.draft : undefined))

watch(script, (it) => (title.value ||= it?.item.title ?? ''))
watch(
  refused,
  (it) => {
    if (!it) return
    take(it.blob)
    title.value = it.title
    item.value = it.item
    call.value = outbox.refusal?.rule === 'lesson.call-over' ? undefined : it.call
  },
  { immediate: true },
)

async function chosen(event: Event) {
  const input = event.target as HTMLInputElement
  const file = input.files?.[0]
  input.value = ''
  if (!file) return
  if (file.size > MAX_BYTES || ((await secondsOf(file)) ?? 0) > MAX_SECONDS) fault.value = 'lessons.tooLong'
  else take(file)
}

const { submit, attach } = useForm(async () => {
  const { blob } = made.value!
  // Under its old id, the same recording need not be uploaded again.
  const id = refused.value?.blob === blob ? refused.value.id : `y-${randomId()}`
  await outbox.send({ id, blob, title: title.value, item: item.value, call: call.value })
  drop()
  await router.push('/study/lessons')
})
const isPlainHttp = window.isSecureContext === false
</script>

<template>
  <div class="framed">
    <BarHeader
      back="/study/lessons"
      :title="t(item ? 'lessons.voice' : 'lessons.record')"
      testid="lesson-back"
    />
    <div class="page narrow stack">
      <Sending v-if="outbox.draft && !refused" />
      <section v-else-if="running" class="card main stack">
        <video
          v-if="kind === 'video'"
          :srcObject.prop="running.stream"
          muted
          autoplay
          playsinline
          :aria-label="t('room.video')"
        />
        <div class="spread">
          <p class="running" role="timer" data-testid="record-time" :data-seconds="seconds">
            {{ lengthOf(seconds) }} / {{ lengthOf(MAX_SECONDS) }}
          </p>
          <button
            type="button"
            class="button primary"
            :aria-busy="converting"
            data-testid="record-stop"
            @click="running.stop()"
          >
            {{ t('room.recordStop') }}
          </button>
        </div>
      </section>
      <form v-else-if="made" :ref="attach" class="card main stack" @submit.prevent="submit">
        <component
          :is="kind === 'video' ? 'video' : AudioPlayer"
          :blob="kind === 'voice' ? made.blob : undefined"
          controls
          playsinline
          :src="made.url"
          :aria-label="t('lessons.preview')"
          data-testid="lesson-preview"
        />
        <Field v-model="title" :label="t('lessons.heading')" limit="SendLesson.title" testid="lesson-title" />
        <Field
          v-if="overview?.calls.length"
          v-model="call"
          :label="t('lessons.forCall')"
          optional
          name="call"
        >
          <option :value="undefined">{{ t('lessons.noCall') }}</option>
          <option v-for="it in overview.calls" :key="it.id" :value="it.id">{{ it.topic }}</option>
        </Field>
        <p class="small quiet">{{ t('lessons.audience') }}</p>
        <RefusalNote v-if="refused?.blob === made.blob" :refusal="outbox.refusal" />
        <div class="row">
          <button type="button" class="button" data-testid="record-again" @click="drop">
            {{ t('room.recordAgain') }}
          </button>
          <button class="button primary" data-testid="lesson-send">{{ t('lessons.send') }}</button>
        </div>
      </form>
      <section v-else class="card main stack">
        <p>{{ t(item ? 'lessons.voiceHint' : 'lessons.recordHint') }}</p>

        <WaitsFor v-if="!item" flow="lesson" />
        <p v-if="fault" class="small fault" role="alert">{{ t(fault) }}</p>
        <div class="row">
          <button
            v-if="recordsPortably('voice')"
            type="button"
            class="button primary"
            data-testid="record-voice"
            @click="start('voice')"
          >
            {{ t('room.recordVoice') }}
          </button>
          <SpeakSecurely v-else-if="isPlainHttp" records />
          <button
            v-if="recordsPortably('video')"
            type="button"
            class="button"
            data-testid="record-video"
            @click="start('video')"
          >
            {{ t('room.recordVideo') }}
          </button>
          <button v-else type="button" class="button" @click="camera?.click()">{{ t('room.camera') }}</button>
          <button type="button" class="button" @click="files?.click()">{{ t('lessons.choose') }}</button>
        </div>
        <p class="small quiet">{{ t('lessons.formats') }}</p>
        <input ref="camera" type="file" hidden accept="video/*" capture="user" @change="chosen" />
        <input
          ref="files"
          type="file"
          hidden
          accept="video/*,audio/mp4,audio/mpeg,.m4a,.mp3,.opus"
          data-testid="lesson-file"
          @change="chosen"
        />
      </section>
      <RefusalNote :refusal="refusal" />
      <article v-if="item && script?.text" class="card stack">
        <h2>{{ script.item.title }}</h2>
        <ProseText :text="script.text.body" />
      </article>
    </div>
  </div>
</template>

<style scoped src="./frame.css"></style>

<style scoped src="./player.css"></style>
<style scoped>
article :deep(.prose) {
  display: grid;
  gap: 1em;
  font-size: 1.1875rem;
  overflow-x: auto;
}
.row .button {
  flex: 1 1 auto;
}
</style>
