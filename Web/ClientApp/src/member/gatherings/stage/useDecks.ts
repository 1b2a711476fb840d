import { computed, onUnmounted, ref, watch } from 'vue'
import type { DeckSource, DeckView } from '@/shared/api/schema'
import { useCommands } from '@/shared/forms/useCommand'
import { useI18n } from '@/shared/i18n'
import { useReader } from '@/shared/reading/useReader'
import type { StageApi } from './api'

const MAX_FILE_BYTES = 100 * 1024 * 1024
const PROGRESS_MS = 1_000

const isConverting = (deck: DeckView) => !deck.ready && !deck.fault

/** A gathering's decks, and adding one. The list tells how a conversion goes, also where a proxy has stopped waiting for it. */
export function useDecks(api: StageApi) {
  const { t } = useI18n()
  const { data, refusal: readRefusal, load } = useReader(api.read)
  const decks = computed(() => data.value?.decks)
  const { act, fault, busy: adding } = useCommands(load)
  /** The latest upload. */
  const sent = ref<{ share: number; id: string }>()
  const isListed = () => !!decks.value?.some((it) => it.id === sent.value?.id)

  watch([fault, decks], () => isListed() && (fault.value = undefined))

  let timer: ReturnType<typeof setTimeout> | undefined
  watch([decks, readRefusal, adding], () => {
    clearTimeout(timer)
    if (adding.value || decks.value?.some(isConverting)) timer = setTimeout(load, PROGRESS_MS)
  })
  onUnmounted(() => clearTimeout(timer))

  function copy(source: DeckSource) {
    sent.value = undefined
    return act(() => api.copy(source))
  }

  function upload(file: File) {
    sent.value = undefined
    if (file.size <= MAX_FILE_BYTES)
      return act(() => api.upload(file, (share, id) => (sent.value = { share, id })))
    fault.value = { rule: 'slides.size', zh: t('stage.tooLarge'), en: t('stage.tooLarge') }
  }

  return {
    decks,
    refusal: computed(() => fault.value ?? readRefusal.value),
    isAdding: adding,
    uploaded: computed(() => (adding.value && !isListed() ? sent.value?.share : 0)),
    load,
    upload,
    copy,
  }
}
