<script setup lang="ts">
import { onMounted, ref, shallowRef } from 'vue'
import { mediaPath } from '@/shared/api/media'
import { refusalOf } from '@/shared/api/refusal'
import type { Refusal } from '@/shared/api/wire'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Sheet from '@/shared/components/Sheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import { readFiles, type ChatFile } from './api'
import { sizeOf } from './size'

/** Everything that was sent as a file; it never expires. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ close: [] }>()
const { t, date } = useFormat()
const PAGE = 50
const files = shallowRef<ChatFile[]>()
const used = ref('')
const more = ref(false)
const refusal = ref<Refusal>()

async function load() {
  try {
    const page = await readFiles(props.id, files.value?.at(-1)?.at)
    files.value = [...(files.value ?? []), ...page.files]
    more.value = page.files.length === PAGE
    used.value = t('chat.used', { n: sizeOf(page.bytes), most: sizeOf(page.most) })
  } catch (error) {
    refusal.value = refusalOf(error)
  }
}
onMounted(load)
</script>

<template>
  <Sheet :title="t('chat.files')" @close="emit('close')">
    <RefusalNote :refusal="refusal" />
    <Loading v-if="!files && !refusal" :rows="4" />
    <p v-if="files && !files.length" class="quiet">{{ t('chat.noFiles') }}</p>
    <ul v-if="files?.length" class="list">
      <li v-for="it in files" :key="it.media" data-testid="chat-file-row">
        <a :href="mediaPath(it.media)" :download="it.name">{{ it.name }}</a>
        <p class="small quiet">{{ it.by }} · {{ date(it.at) }} · {{ sizeOf(it.bytes) }}</p>
      </li>
    </ul>
    <button v-if="more" type="button" class="button wide" @click="load">{{ t('act.more') }}</button>
    <p class="small quiet">{{ used }}</p>
  </Sheet>
</template>
