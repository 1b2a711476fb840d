<script setup lang="ts">
import { get } from '@/shared/api/http'
import SoundSwitch from './SoundSwitch.vue'
import { useListening } from './useListening'
import { usePolledLine } from './usePolledLine'

/**
 * The hall's screen plays those who speak from elsewhere. Somebody in the hall is heard there anyway, and would come back as
 * an echo.
 */
const props = defineProps<{
  /** For an officer's own computer. A paired screen knows its meeting. */
  id?: string
}>()
const line = usePolledLine((after) =>
  props.id
    ? get('/api/gatherings/{id}/hall/sound', { id: props.id, after })
    : get('/api/hall/sound', { after }),
)
const listening = useListening(line, { startsOn: true, plays: (it) => !it.onSite })
const { open, hasFailed } = listening
</script>

<template>
  <p class="row" data-testid="hall-voice">
    <b v-if="open.length">{{ $t('voice.speaking', { names: open.map((it) => it.name).join('、') }) }}</b>
    <span v-if="hasFailed" role="alert">{{ $t('voice.cannotPlay') }}</span>
    <SoundSwitch :listening="listening" />
  </p>
</template>
