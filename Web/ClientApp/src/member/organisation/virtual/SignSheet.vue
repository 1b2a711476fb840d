<script setup lang="ts">
import { onMounted, ref, shallowRef } from 'vue'
import { refusalOf } from '@/shared/api/refusal'
import { readTexts, type SignedText } from './api'
import type { Refusal } from '@/shared/api/wire'
import FormSheet from '@/shared/components/FormSheet.vue'
import Loading from '@/shared/components/Loading.vue'
import TextCard from './TextCard.vue'

/** Shows the texts as they stand now, takes a signature under each, and does what was asked with their versions. */
const props = defineProps<{
  title: string
  text?: string
  documents: readonly string[]
  run: (signed: Record<string, number>) => Promise<unknown>
}>()
const emit = defineEmits<{ close: [] }>()
const texts = shallowRef<SignedText[]>([])
const loaded = ref(!props.documents.length)
const signed = ref<Record<string, boolean>>({})
const fault = ref<Refusal>()

onMounted(async () => {
  if (loaded.value) return
  try {
    texts.value = (await readTexts()).filter((it) => props.documents.includes(it.document))
    // What was signed in this version is not asked for again.
    signed.value = Object.fromEntries(texts.value.map((it) => [it.document, it.signed]))
    loaded.value = true
  } catch (error) {
    fault.value = refusalOf(error)
  }
})

async function submit() {
  await props.run(Object.fromEntries(texts.value.map((it) => [it.document, it.version])))
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="title"
    :confirm="title"
    testid="sign-submit"
    :blocked="!loaded"
    foot="wide"
    :fault="fault"
    :run="submit"
    @close="emit('close')"
  >
    <p v-if="text" class="quiet">{{ text }}</p>
    <Loading v-if="!loaded && !fault" :rows="3" />
    <TextCard
      v-for="it in texts"
      :key="it.document"
      :text="it"
      :model-value="signed[it.document] ?? false"
      @update:model-value="signed[it.document] = $event"
    />
  </FormSheet>
</template>
