<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useReader } from '@/shared/reading/useReader'
import { readTexts } from './api'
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
const signed = ref<Record<string, boolean>>({})

const { data, refusal: fault } = useReader(readTexts, { when: () => props.documents.length })
const texts = computed(() => data.value?.filter((it) => props.documents.includes(it.document)) ?? [])
const loaded = computed(() => !!data.value || !props.documents.length)
// What was signed in this version is not asked for again.
watch(data, () => (signed.value = Object.fromEntries(texts.value.map((it) => [it.document, it.signed]))))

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
