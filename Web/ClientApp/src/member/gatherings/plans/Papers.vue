<script setup lang="ts">
import { computed, ref } from 'vue'
import { del, get, storeFile } from '@/shared/api/http'
import { RefusedError } from '@/shared/api/refusal'
import type { MeetingPaper } from '@/shared/api/schema'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommands } from '@/shared/forms/useCommand'
import { useWords } from '@/shared/i18n'
import { useReader } from '@/shared/reading/useReader'
import PaperLink from './PaperLink.vue'

/** A meeting's papers with their earlier versions. Officers add, replace and remove them until the minutes are signed. */
const props = defineProps<{ gathering: string }>()
const MAX_BYTES = 20 * 1024 * 1024
const { t, dayClock } = useFormat()
const id = props.gathering
const { data, load } = useReader(async () => {
  await useWords(['plans'])
  return get('/api/gatherings/{id}/papers', { id })
})
const { act, busy, fault } = useCommands(load)
const picker = ref<HTMLInputElement>()
const removing = ref<MeetingPaper>()
const papers = computed(() => {
  const all = data.value?.papers ?? []
  return [...new Set(all.map((it) => it.paper))].map((paper) => {
    const [latest, ...earlier] = all.filter((it) => it.paper === paper)
    return { latest: latest!, earlier }
  })
})
let replacing: string | undefined

function choose(paper?: string) {
  replacing = paper
  picker.value!.multiple = !paper
  picker.value!.click()
}

async function send(file: File, paper?: string) {
  const tooLarge = t('plans.papers.tooLarge', { name: file.name })
  if (file.size > MAX_BYTES) throw new RefusedError({ rule: 'paper.size', zh: tooLarge, en: tooLarge }, 413)
  await storeFile('/api/gatherings/{id}/papers', file, { id, name: file.name, paper })
}

function upload() {
  const paper = replacing
  for (const file of picker.value!.files ?? []) void act(() => send(file, paper))
  picker.value!.value = ''
}
</script>

<template>
  <section v-if="papers.length || data?.canChange" class="stack" data-testid="papers">
    <h2>{{ t('plans.papers.title') }}</h2>
    <ul class="list">
      <li v-for="{ latest, earlier } in papers" :key="latest.paper">
        <PaperLink :gathering="id" :paper="latest" />
        <div class="row small">
          <span class="quiet"
            >{{ t('plans.papers.version', { n: latest.version }) }} ·
            {{ Math.ceil(latest.bytes / 1024) }} KB</span
          >
          <template v-if="data?.canChange">
            <button type="button" class="button bare slim" @click="choose(latest.paper)">
              {{ t('plans.papers.replace') }}
            </button>
            <button type="button" class="button bare slim" @click="removing = latest">
              {{ t('plans.papers.remove') }}
            </button>
          </template>
        </div>
        <details v-if="earlier.length" class="fold small">
          <summary>{{ t('plans.papers.earlier') }}</summary>
          <p v-for="it in earlier" :key="it.version">
            <PaperLink :gathering="id" :paper="it" /> · {{ t('plans.papers.version', { n: it.version }) }} ·
            {{ dayClock(it.at) }}
          </p>
        </details>
      </li>
    </ul>
    <template v-if="data?.canChange">
      <RefusalNote :refusal="fault" />
      <p>
        <button type="button" class="button slim" :aria-busy="busy" @click="choose()">
          {{ t('plans.papers.add') }}
        </button>
      </p>
      <p class="tiny quiet">{{ t('plans.papers.hint') }}</p>
      <input
        ref="picker"
        type="file"
        hidden
        accept=".pdf,.docx,.xlsx,.pptx,image/jpeg,image/png,image/webp,image/gif,.heic,.heif"
        data-testid="paper-file"
        @change="upload"
      />
    </template>
    <ConfirmSheet
      v-if="removing"
      :title="removing.name"
      :text="t('plans.papers.removeAsk')"
      :confirm="t('plans.papers.remove')"
      :run="() => del('/api/gatherings/{id}/papers/{file}', { id, file: removing!.paper }).then(load)"
      @close="removing = undefined"
    />
  </section>
</template>
