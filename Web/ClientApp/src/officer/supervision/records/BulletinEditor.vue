<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import type { BulletinView } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import TooLong from '@/shared/components/TooLong.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useForm } from '@/shared/forms/useForm'

/** The officer's words for a draft. */
const props = defineProps<{ bulletin: BulletinView; reload: () => Promise<unknown> }>()
const { t } = useFormat()
const [title, words, saved] = [ref(props.bulletin.title), ref(props.bulletin.words), ref(false)]
// The version that these words began from, whatever is read meanwhile.
let version = props.bulletin.version
let publish = false
const { busy, refusal, submit, attach } = useForm(async () => {
  const asked = { version, title: title.value, words: words.value, publish }
  await post('/api/bulletins/{id}', asked, { id: props.bulletin.id })
  version++
  saved.value = true
  await props.reload()
})
function send(event: SubmitEvent) {
  publish = event.submitter?.getAttribute('name') === 'publish'
  void submit()
}
function typed() {
  saved.value = false
}
</script>

<template>
  <form :ref="attach" class="stack" @submit.prevent="send" @input="typed">
    <label class="field">
      <span>{{ t('records.forms.title') }}</span>
      <input v-model="title" class="input" required />
      <TooLong :text="title" :most="100" />
    </label>
    <label class="field">
      <span>{{ t('records.bulletins.words') }}</span>
      <textarea v-model="words" class="input" rows="8" data-testid="bulletin-words" />
    </label>
    <p class="small quiet">{{ t('records.bulletins.namesLine') }}</p>
    <RefusalNote :refusal="refusal" />
    <div class="row">
      <button class="button" :aria-busy="busy">{{ t('records.bulletins.save') }}</button>
      <button class="button primary" name="publish" :aria-busy="busy" data-testid="bulletin-publish">
        {{ t('records.bulletins.publish') }}
      </button>
      <span v-if="saved" class="small quiet" role="status">{{ t('records.bulletins.saved') }}</span>
    </div>
  </form>
</template>
