<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { post } from '@/shared/api/http'
import type { DroppedCount } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'

/** An item's text. Files, pictures and formatted pastes are converted by the hub and inserted at the cursor. */
const props = defineProps<{
  id: string
  news: boolean
  /** Stores a new item, because pictures need one to belong to. */
  create: () => Promise<boolean>
}>()
const body = defineModel<string>({ required: true })
const title = defineModel<string>('title', { required: true })
const MAX_NEWS = 300
const MAX_FILE = 20 * 1024 * 1024
const KINDS = {
  file: '.docx,.md,.markdown,.txt,.html,.htm,.mhtml,.mht,.doc,.wps,.rtf,.pdf',
  picture: 'image/jpeg,image/png,image/webp,image/gif,.heic,.heif',
}
/** Anything else pastes just as well as plain text. */
const FORMATTED = /<(h[1-6]|li|table|img|a|b|strong)[\s>]|mso-list/i
const { t } = useFormat()
const field = ref<{ element: HTMLTextAreaElement }>()
const picker = ref<HTMLInputElement>()
const dropped = shallowRef<DroppedCount[]>()
let source: { file: File; plain: string }

function insert(lines: string) {
  if (!lines || !field.value) return
  const { selectionStart, selectionEnd } = field.value.element
  const before = body.value.slice(0, selectionStart).replace(/\n$/, '')
  const after = body.value.slice(selectionEnd).replace(/^\n/, '')
  body.value = [before, lines, after].filter(Boolean).join('\n')
}
const { busy, refusal, submit } = useCommand(async () => {
  let lines = source.plain
  dropped.value = undefined
  try {
    if (!(await props.create())) return
    // One byte too many is enough for the hub to say that the file is too large.
    const bytes = source.file.slice(0, MAX_FILE + 1, 'application/octet-stream')
    const read = await post('/api/study/items/{id}/import', bytes, { id: props.id, name: source.file.name })
    // An item that has another title already gets this one as a heading.
    lines =
      read.title && title.value && read.title !== title.value ? `# ${read.title}\n${read.body}` : read.body
    title.value ||= read.title
    dropped.value = read.dropped
  } finally {
    insert(lines)
  }
})
/** @param plain What is inserted instead if the import fails. */
function take(event: Event, file?: File, plain = '') {
  if (!file || busy.value || props.news) return
  event.preventDefault()
  source = { file, plain }
  void submit()
}
function pick(accept: string) {
  Object.assign(picker.value!, { accept, value: '' }).click()
}
function paste(event: ClipboardEvent) {
  const data = event.clipboardData
  if (!data) return
  const [html, plain] = [data.getData('text/html'), data.getData('text/plain')]
  // Word also offers a picture of the copied text, so text comes first.
  if (!plain) take(event, data.files[0])
  else if (plain.trim().includes('\n') && FORMATTED.test(html))
    take(event, new File([html], 'pasted.html'), plain)
}
</script>

<template>
  <div v-if="!news" class="row">
    <button
      v-for="(accept, kind) in KINDS"
      :key="kind"
      type="button"
      class="button soft slim"
      :aria-busy="busy"
      @click="pick(accept)"
    >
      {{ t(`study.import.${kind}`) }}
    </button>
    <span class="tiny quiet">{{ t('study.import.hint') }}</span>
    <input
      ref="picker"
      type="file"
      hidden
      data-testid="work-import"
      @change="take($event, picker?.files?.[0])"
    />
  </div>
  <RefusalNote :refusal="refusal" />
  <section v-if="dropped?.length" class="card small dropped" role="status" data-testid="work-dropped">
    <b>{{ t('study.import.dropped') }}</b>
    <ul>
      <li v-for="it in dropped" :key="it.kind">{{ t(`study.import.kinds.${it.kind}`, { n: it.count }) }}</li>
    </ul>
  </section>
  <Field
    ref="field"
    v-model="body"
    :label="t('study.body')"
    :limit="news ? MAX_NEWS : 'SaveItem.body'"
    optional
    :rows="news ? 5 : 16"
    testid="work-body"
    @paste="paste"
    @drop="take($event, $event.dataTransfer?.files[0])"
  />

  <p v-if="!news" class="tiny quiet">{{ t('study.desk.marks') }}</p>
</template>

<style scoped>
.dropped {
  background: var(--ochre-soft);
}
ul {
  padding-left: 1.25em;
  list-style: disc;
}
</style>
