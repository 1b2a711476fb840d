import { computed, onUnmounted, ref, watch } from 'vue'
import { refusalOf } from '@/shared/api/refusal'
import type { DeckSource, DeckView } from '@/shared/api/schema'
import type { Refusal } from '@/shared/api/wire'
import { useI18n } from '@/shared/i18n'
import { useReader } from '@/shared/reading/useReader'
import { deckId, type StageApi } from './api'

const MAX_FILE_BYTES = 100 * 1024 * 1024
const PROGRESS_MS = 1_000

const isConverting = (deck: DeckView) => !deck.ready && !deck.fault

/** A gathering's decks, and adding one. The list tells how a conversion goes, also where a proxy has stopped waiting for it. */
export function useDecks(api: StageApi) {
  const { t } = useI18n()
  const { data, refusal: readRefusal, load } = useReader(api.read)
  const decks = computed(() => data.value?.decks)
  const adding = ref<string>()
  /** The share of the file that has gone up. */
  const sent = ref(0)
  const refusal = ref<Refusal>()
  const isListed = () => !!decks.value?.some((it) => it.id === adding.value)

  let timer: ReturnType<typeof setTimeout> | undefined
  watch([decks, readRefusal, adding], () => {
    clearTimeout(timer)
    if (adding.value || decks.value?.some(isConverting)) timer = setTimeout(load, PROGRESS_MS)
  })
  onUnmounted(() => clearTimeout(timer))

  async function add(make: (id: string) => Promise<unknown>) {
    if (adding.value) return
    refusal.value = undefined
    sent.value = 0
    const failure = await make((adding.value = deckId())).then(() => undefined, refusalOf)
    clearTimeout(timer)
    await load()
    if (!isListed()) refusal.value = failure
    adding.value = undefined
  }

  function upload(file: File) {
    if (file.size <= MAX_FILE_BYTES) return add((id) => api.upload(id, file, (share) => (sent.value = share)))
    refusal.value = { rule: 'slides.size', zh: t('stage.tooLarge'), en: t('stage.tooLarge') }
  }

  return {
    decks,
    refusal: computed(() => refusal.value ?? readRefusal.value),
    isAdding: computed(() => !!adding.value),
    uploaded: computed(() => (adding.value && !isListed() ? sent.value : 0)),
    load,
    upload,
    copy: (source: Omit<DeckSource, 'id'>) => add((id) => api.copy({ ...source, id })),
  }
}
