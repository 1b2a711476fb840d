<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { VoiceMode } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import VoiceChoice from '@/officer/gatherings/summon/VoiceChoice.vue'
import { useCommands } from '@/shared/forms/useCommand'
import type { ConsoleView } from './useConsole'

/** The chair changes who can be heard, before the gathering and during it. */
const props = defineProps<{ view: ConsoleView }>()
const { id, proceedings, state, load } = props.view
/** Shown until the hub has answered. */
const wanted = ref<VoiceMode>()
const mode = computed(() => wanted.value ?? proceedings.value.voice ?? 'text')

const { act, fault: refusal } = useCommands(async () => {
  if (state.value === 'planned') await load()
  wanted.value = undefined
})
function choose(next: VoiceMode) {
  wanted.value = next
  return act(() => post('/api/gatherings/{id}/voice', { mode: next }, { id }))
}
</script>

<template>
  <section class="card stack" data-testid="console-voice">
    <VoiceChoice :chosen="mode" @choose="choose" />
    <RefusalNote :refusal="refusal" />
  </section>
</template>
