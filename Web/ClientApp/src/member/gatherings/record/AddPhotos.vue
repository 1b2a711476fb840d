<script setup lang="ts">
import { ref } from 'vue'
import { storeFile } from '@/shared/api/http'
import { RefusedError } from '@/shared/api/refusal'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'

const props = defineProps<{ id: string }>()
const emit = defineEmits<{ added: [] }>()
const MAX_BYTES = 10 * 1024 * 1024
const { t } = useFormat()
const picker = ref<HTMLInputElement>()

async function send(file: File) {
  const tooLarge = t('minutes.record.tooLarge', { name: file.name })
  if (file.size > MAX_BYTES) throw new RefusedError({ rule: 'record.photo', zh: tooLarge, en: tooLarge }, 413)
  await storeFile('/api/gatherings/{id}/record/photos', file, {
    id: props.id,
    name: file.name,
  })
  emit('added')
}

const { busy, refusal, submit } = useCommand(async () => {
  const files = [...(picker.value!.files ?? [])]
  picker.value!.value = ''
  for (const file of files) await send(file)
})
</script>

<template>
  <div>
    <input
      ref="picker"
      type="file"
      accept="image/*,application/pdf"
      multiple
      hidden
      data-testid="record-photo-file"
      @change="submit"
    />
    <button
      type="button"
      class="button soft slim"
      :aria-busy="busy"
      :disabled="busy"
      @click="picker!.click()"
    >
      {{ t('minutes.record.addPhoto') }}
    </button>
    <RefusalNote :refusal="refusal" />
  </div>
</template>
