<script setup lang="ts">
import { computed, ref } from 'vue'
import NodePicker from '@/officer/organisation/offices/NodePicker.vue'
import { useDeskNode } from '@/officer/organisation/offices/useDeskNode'
import { del, get, link, storeFile } from '@/shared/api/http'
import { RefusedError } from '@/shared/api/refusal'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommands } from '@/shared/forms/useCommand'
import ActButton from '@/shared/pages/ActButton.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import Pending from '@/shared/pages/Pending.vue'
import { useReader } from '@/shared/reading/useReader'

/** The office's own Word form for 会议记录. */
const MAX_BYTES = 5 * 1024 * 1024
const { t, dayClock } = useFormat()
const desk = useDeskNode()
const id = desk.node
const { data, refusal, load } = useReader(
  async () => (id.value ? get('/api/nodes/{id}/record-form', { id: id.value }) : undefined),
  { key: () => id.value },
)
const { act, busy, fault } = useCommands(load)
const picker = ref<HTMLInputElement>()
const form = computed(() => data.value?.form)
const braced = (name: string) => `{{${name}}}`

async function send(file: File) {
  const tooLarge = t('documents.tooLarge')
  if (file.size > MAX_BYTES)
    throw new RefusedError({ rule: 'record-form.size', zh: tooLarge, en: tooLarge }, 413)
  await storeFile('/api/nodes/{id}/record-form', file, { id: id.value, name: file.name })
}

function upload() {
  const file = picker.value!.files?.[0]
  if (file) void act(() => send(file))
  picker.value!.value = ''
}
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <NodePicker v-if="desk.nodes.value" v-model="desk.node.value" :nodes="desk.nodes.value" />
    <Pending v-if="!data || refusal" :refusal="refusal ?? desk.refusal.value" @retry="load" />
    <template v-else>
      <section class="card stack">
        <p data-testid="record-form-state">
          {{
            form
              ? t('documents.uses', {
                  name: form.name,
                  node: form.nodeName,
                  by: form.by,
                  at: dayClock(form.at),
                })
              : t('documents.usesOwn')
          }}
        </p>
        <p class="small quiet">{{ t('documents.how') }}</p>
        <RefusalNote :refusal="fault" />
        <div class="row">
          <button type="button" class="button primary" :aria-busy="busy" @click="picker!.click()">
            {{ t('documents.upload') }}
          </button>
          <a class="button" :href="link('/api/nodes/{id}/record-form.docx', { id })" download>{{
            t(form ? 'documents.download' : 'documents.sample')
          }}</a>
          <ActButton
            v-if="form?.node === id"
            :label="t('documents.remove')"
            testid="record-form-remove"
            :run="() => del('/api/nodes/{id}/record-form', { id })"
            @done="load"
          >
            <p>{{ t('documents.removes') }}</p>
          </ActButton>
        </div>
        <input
          ref="picker"
          type="file"
          accept=".docx,.dotx"
          hidden
          data-testid="record-form-file"
          @change="upload"
        />
      </section>
      <section class="card stack">
        <h2>{{ t('documents.placeholders') }}</h2>
        <ul class="names" lang="zh">
          <li v-for="it in data.placeholders" :key="it">{{ braced(it) }}</li>
        </ul>
      </section>
    </template>
  </div>
</template>

<style scoped>
.names {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(8rem, 1fr));
  gap: 8px;
}
.names li {
  user-select: all;
}
</style>
