<script setup lang="ts">
import { nextTick, ref } from 'vue'
import { get, post } from '@/shared/api/http'
import type { BulletinView } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'
import { same } from '@/shared/forms/edits/values'
import { useEdit } from '@/shared/forms/edits/useEdit'

/** The officer's words for a draft. */
const props = defineProps<{ bulletin: BulletinView; reload: () => Promise<unknown> }>()
const { t } = useFormat()
const [title, words, saved] = [ref(props.bulletin.title), ref(props.bulletin.words), ref(false)]
// The version that these words began from, whatever is read meanwhile.
let version = props.bulletin.version
// Title and words are one field, so that nobody publishes words that they have not seen.
const textOf = ({ version, title, words }: BulletinView) => ({ version, text: { title, words } })
const edit = useEdit({ text: 'records.bulletins.words' }, async () =>
  textOf(await get('/api/bulletins/{id}', { id: props.bulletin.id })),
)
edit.begin(textOf(props.bulletin))
const postedOn = ref('')
let publish = false
const { busy, refusal, submit, attach } = useForm(async () => {
  const typed = { version, text: { title: title.value, words: words.value } }
  const stored = await edit.save(typed, async (values) => {
    // Somebody else's words are shown first, and published by the next press.
    const isOwn = same(values.text, typed.text)
    await post(
      '/api/bulletins/{id}',
      {
        version: values.version,
        ...values.text,
        publish: publish && isOwn,
        postedOn: postedOn.value || undefined,
      },
      { id: props.bulletin.id },
    )
    return isOwn && { ...values, version: values.version + 1 }
  })
  await props.reload()
  await nextTick()
  version = edit.begin(stored || textOf(props.bulletin)).version
  if (!stored) [title.value, words.value] = [props.bulletin.title, props.bulletin.words]
  saved.value = true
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
    <Field v-model="title" :label="t('records.forms.title')" limit="WriteBulletin.title" />
    <Field v-model="words" :label="t('records.bulletins.words')" optional :rows="8" testid="bulletin-words" />
    <p class="small quiet">{{ t('records.bulletins.namesLine') }}</p>
    <Field
      v-if="bulletin.beforeHub"
      v-model="postedOn"
      :label="t('records.bulletins.postedOn')"
      optional
      type="date"
      name="postedOn"
    />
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
