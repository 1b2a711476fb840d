<script setup lang="ts">
import { ref } from 'vue'
import { saveText } from '@/officer/registry/data/save'
import type { BackupKeyCopy } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useCommand } from '@/shared/forms/useCommand'

/** A download can fail without a sign, so the key counts as saved only once its file has been chosen again. */
const props = defineProps<{
  download: () => Promise<BackupKeyCopy>
  confirm: (secret: string) => Promise<unknown>
}>()
const saved = defineModel<boolean>({ required: true })
const MAX_KEY_BYTES = 1024
const picker = ref<HTMLInputElement>()
const isDownloaded = ref(false)
const { busy, refusal, submit } = useCommand(async (file?: File) => {
  if (file) {
    await props.confirm(await new Response(file.slice(0, MAX_KEY_BYTES)).text())
    saved.value = true
    return
  }
  const { secret } = await props.download()
  if (secret) saveText(`${secret}\n`, 'hub-backup-key.txt', 'text/plain')
  else saved.value = true
  isDownloaded.value = true
})
function choose() {
  const file = picker.value?.files?.[0]
  if (!file) return
  void submit(file)
  picker.value!.value = ''
}
</script>

<template>
  <section class="stack" data-testid="save-key">
    <h2>{{ $t('safekeeping.key.title') }}</h2>
    <p v-if="saved" role="status" data-testid="key-saved">{{ $t('safekeeping.key.saved') }}</p>
    <template v-else>
      <p class="small">{{ $t('safekeeping.key.line') }}</p>
      <button
        type="button"
        class="button"
        :aria-busy="busy"
        data-testid="key-download"
        @click="submit(undefined)"
      >
        {{ $t(isDownloaded ? 'safekeeping.key.again' : 'safekeeping.key.download') }}
      </button>
      <template v-if="isDownloaded">
        <p class="small" role="status">{{ $t('safekeeping.key.check') }}</p>
        <input ref="picker" type="file" hidden data-testid="key-file" @change="choose" />
        <button type="button" class="button" @click="picker?.click()">
          {{ $t('safekeeping.key.choose') }}
        </button>
      </template>
      <RefusalNote :refusal="refusal" />
      <slot v-if="isDownloaded || refusal" />
    </template>
  </section>
</template>
