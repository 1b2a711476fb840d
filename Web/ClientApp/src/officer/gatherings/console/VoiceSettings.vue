<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import { refusalOf } from '@/shared/api/refusal'
import type { VoiceMode } from '@/shared/api/schema'
import type { Refusal } from '@/shared/api/wire'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import VoiceChoice from '@/officer/gatherings/summon/VoiceChoice.vue'
import type { ConsoleView } from './useConsole'

/** The chair changes who can be heard, before the gathering and during it. */
const props = defineProps<{ view: ConsoleView }>()
const { id, proceedings, state, load } = props.view
/** Shown until the hub has answered. */
const wanted = ref<VoiceMode>()
const mode = computed(() => wanted.value ?? proceedings.value.voice ?? 'text')
const refusal = ref<Refusal>()

async function choose(next: VoiceMode) {
  wanted.value = next
  refusal.value = await post('/api/gatherings/{id}/voice', { mode: next }, { id }).then(
    () => undefined,
    refusalOf,
  )
  if (state.value === 'planned') await load()
  wanted.value = undefined
}
</script>

<template>
  <section class="card stack" data-testid="console-voice">
    <VoiceChoice :chosen="mode" @choose="choose" />
    <RefusalNote :refusal="refusal" />
  </section>
</template>
