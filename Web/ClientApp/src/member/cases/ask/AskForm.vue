<script setup lang="ts">
import { computed, onMounted, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { TOPICS, ask } from '@/shared/api/consultations'
import { SAVED_OTHERWISE, refusalOf } from '@/shared/api/refusal'
import { type ConsultationTopic } from '@/shared/api/wire'
import Icon from '@/shared/components/Icon.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'
import { consultationId } from '@/shared/live/ids'
import { isTooBig } from '@/member/gatherings/chat/attach'
import type { Attachment } from '@/member/gatherings/chat/attachment'
import { Attachments, fetchAttachments } from '@/member/gatherings/room/lazyAttachments'
import { PICTURE_TYPES, faultOf } from '@/member/gatherings/room/picture'
import { useHandedFiles } from '@/member/gatherings/room/useHandedFiles'
import { useUpload } from '@/member/gatherings/room/useUpload'
import { useKeptText } from '@/shared/pages/useKeptText'
import { useConsultations } from '@/shared/stores/consultations'
import { useSession } from '@/shared/stores/session'

const { t } = useFormat()
const router = useRouter()
const lists = useConsultations()
// Files go up under this id before the question does. It is kept like the text, so a reload opens no second thread.
const { text: sentAs, forget: forgetId } = useKeptText('question-id')
const id = sentAs.value || consultationId()
const topic = ref<ConsultationTopic>('other')
const { text: subject, forget: forgetSubject } = useKeptText('question-subject')
const { text, forget: forgetText } = useKeptText('question-text')
const upload = useUpload(id)
const { preview, progress, fault, uploaded } = upload
const attached = ref<Attachment[]>([])
const files = computed(() => attached.value.filter((it) => !it.gone))
/** The question is in. The form stays until its files have followed, so that it can say if one fails. */
const asked = ref(false)
watch(
  () => asked.value && !files.value.length,
  (done) => done && void router.push(`/ask/${id}`),
)
const isUploading = computed(() => !!preview.value && !uploaded.value)
const waits = computed((): boolean => busy.value || isUploading.value)

/** One picture goes with the question; everything else follows it. */
function take(handed: File[]) {
  const first = handed[0]
  if (first && handed.length === 1 && !preview.value && !asked.value && !faultOf(first))
    void upload.choose(first)
  else attached.value = [...files.value, ...handed.map((file) => ({ file }))]
}
useHandedFiles(take)
onMounted(fetchAttachments)

function chosen(event: Event) {
  const input = event.target as HTMLInputElement
  take([...(input.files ?? [])])
  input.value = ''
}

/** Once the member knows that an earlier question is stored, the next visit may ask another. */
function released(error: unknown): never {
  if (refusalOf(error).rule === SAVED_OTHERWISE.rule) forgetId()
  throw error
}

const { busy, refusal, submit, attach } = useForm(async () => {
  // The file's own line says what is wrong with it.
  if (isUploading.value || files.value.some((it) => isTooBig(id, it.file))) return
  if (!asked.value) sentAs.value = id
  if (!asked.value)
    lists.put(
      await ask({
        id,
        topic: topic.value,
        subject: subject.value.trim(),
        clientId: id,
        // A question without further words opens with its subject.
        text: text.value.trim() || (uploaded.value ? '' : subject.value.trim()),
        picture: uploaded.value,
      }).catch(released),
    )
  asked.value = true
  forgetId()
  forgetSubject()
  forgetText()
  for (const it of files.value) it.message ??= {}
})
const session = useSession()
</script>

<template>
  <form :ref="attach" class="card stack" :aria-label="t('ask.start')" @submit.prevent="submit">
    <fieldset class="field" :disabled="asked">
      <legend class="legend">{{ t('ask.topic') }}</legend>
      <div class="choices">
        <label
          v-for="it in TOPICS.filter((one) => one !== 'dues' || session.has('dues'))"
          :key="it"
          class="choice"
        >
          <input v-model="topic" type="radio" name="topic" :value="it" />
          <span>{{ t(`ask.topics.${it}`) }}</span>
        </label>
      </div>
    </fieldset>
    <Field
      v-model="subject"
      :label="t('ask.subject')"
      limit="OpenConsultation.subject"
      :placeholder="t('ask.subjectHint')"
      :readonly="asked"
      testid="ask-subject"
    />
    <Field
      v-model="text"
      :label="t('ask.text')"
      limit="OpenConsultation.text"
      optional
      :readonly="asked"
      testid="ask-text-field"
    />

    <div class="row">
      <label class="button slim file">
        <Icon name="picture" />{{ t('room.addPicture') }}
        <input
          type="file"
          class="sr-only"
          :accept="PICTURE_TYPES.join()"
          data-testid="ask-picture"
          @change="chosen"
        />
      </label>
      <label class="button slim file">
        <Icon name="plus" />{{ t('room.addFile') }}
        <input type="file" class="sr-only" multiple data-testid="ask-file" @change="chosen" />
      </label>
      <template v-if="preview">
        <img :src="preview" :alt="t('room.picture')" />
        <span v-if="!uploaded" class="small" role="status">{{
          t('room.uploading', { n: Math.round(progress * 100) })
        }}</span>
        <button v-if="!asked" type="button" class="button slim" @click="upload.clear">
          {{ t('room.removePicture') }}
        </button>
      </template>
    </div>
    <Attachments v-if="attached.length" :gathering="id" :files="files" />
    <p v-if="asked && files.length" class="small" role="status">{{ t('ask.filesFollow') }}</p>
    <p v-if="fault" class="small" role="alert">{{ t(fault) }}</p>
    <RefusalNote :refusal="refusal ?? upload.refusal.value" />
    <div class="row">
      <button class="button primary" :aria-busy="waits" data-testid="ask-submit">
        {{ t('ask.submit') }}
      </button>
      <RouterLink v-if="asked" class="button" :to="`/ask/${id}`">{{ t('ask.look') }}</RouterLink>
    </div>
  </form>
</template>

<style scoped>
.file {
  position: relative;
}
.file:focus-within {
  outline: 3px solid var(--indigo);
}
img {
  width: 56px;
  height: 56px;
  object-fit: cover;
  border-radius: var(--r-s);
}
</style>
