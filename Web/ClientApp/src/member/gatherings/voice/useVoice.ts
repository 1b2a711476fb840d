import { computed } from 'vue'
import type { VoiceLine } from './line'
import { useListening } from './useListening'
import { useMicrophone } from './useMicrophone'

/** Speaking and listening on one line. Somebody in the hall hears its screen, and starts with the sound off. */
export function useVoice(line: VoiceLine, gathering: string, onSite: boolean) {
  const microphone = useMicrophone(line)
  const listening = useListening(line, {
    gathering,
    startsOn: !onSite,
    plays: (it) => it.number !== microphone.number.value,
    track: () => microphone.track.value,
  })
  const others = computed(() => listening.open.value.filter((it) => it.number !== microphone.number.value))
  return { microphone, listening, others }
}
export type Voice = ReturnType<typeof useVoice>
