import { useQuery, useQueryCache } from '@pinia/colada'
import { computed, onScopeDispose, watch, type Ref } from 'vue'
import { RefusedError, isDoubtful, refusalOf } from '@/shared/api/refusal'
import { reconnects } from '@/shared/api/unreachable'
import type { Refusal } from '@/shared/api/wire'
import { serverNow } from '@/shared/live/clock'
import { useReadings, useWatchedByShell } from './readings'

export interface ReaderOptions {
  /** Everything that the answer depends on. When it changes, the old answer is gone at once. */
  key?: () => unknown
  /** While this is false, only `load` reads. */
  when?: () => unknown
  /** What is being searched for. It is read at a pause in typing, and the last rows stay meanwhile. */
  typed?: Readonly<Ref<string>>
  /** An earlier answer to begin with, for a page without a key that has to work offline. */
  kept?: { answer: unknown; at: number }
  /** For a room, and for figures that differ at every read: commands neither depend on this answer nor wait for it. */
  isLive?: boolean
}

export interface Reader<T> {
  /** The answer for the present key. Set it to what a command answered. */
  data: Ref<T | undefined>
  /** When that was read. */
  at: Readonly<Ref<number | undefined>>
  /** Why there is nothing to show. A refresh that fails for a while leaves the page and its editors standing. */
  refusal: Readonly<Ref<Refusal | undefined>>
  /** Why the last read failed, also where an older answer is shown. */
  failure: Readonly<Ref<Refusal | undefined>>
  busy: Readonly<Ref<boolean>>
  load: () => Promise<void>
}

const TYPING_MS = 300
/** Some reads are audited, so each page asks for itself and only when told to. No answer outlives its page. */
const UNSHARED = { staleTime: 0, gcTime: 0, refetchOnWindowFocus: false, refetchOnReconnect: false }
let readers = 0

const mayPass = (error: unknown) =>
  isDoubtful(refusalOf(error)) ||
  (error instanceof RefusedError && (error.status >= 500 || [401, 429].includes(error.status)))

/** The one way in which a page reads. See docs/develop/forms.md. */
export function useReader<T>(read: () => Promise<T>, options: ReaderOptions = {}): Reader<T> {
  const reader = ++readers
  const asked = computed(() => JSON.stringify([options.key?.()]))
  const key = () => [reader, asked.value]
  const cache = useQueryCache()
  let isClosed = false
  let justAsked: string | undefined
  let typing: ReturnType<typeof setTimeout> | undefined
  const query = useQuery({
    ...UNSHARED,
    key,
    enabled: () => !options.when || !!options.when(),
    initialData: () =>
      options.kept as { typed: string | undefined; answer: Awaited<T>; at: number } | undefined,
    async query() {
      justAsked = asked.value
      void Promise.resolve().then(() => (justAsked = undefined))
      return { typed: options.typed?.value, answer: await read(), at: serverNow() }
    },
  })

  const running = () => cache.get(key())?.pending?.refreshCall
  async function load(): Promise<void> {
    clearTimeout(typing)
    // `refresh` joins the read that has just begun; `refetch` overtakes an older one.
    if (!isClosed) await (justAsked === asked.value ? query.refresh() : query.refetch())
    // The answer of a read that was overtaken is dropped, so the caller waits for the one that counts.
    while (!isClosed && running()) await running()!.catch(() => undefined)
  }

  const data = computed({
    // Rows that were found for another word are no answer to a search that has failed.
    get: () =>
      query.error.value && query.data.value?.typed !== options.typed?.value
        ? undefined
        : query.data.value?.answer,
    set(answer) {
      if (isClosed) return
      cache.cancelQueries({ key: key() })
      cache.setQueryData(key(), { typed: options.typed?.value, answer, at: serverNow() })
    },
  })
  // A copy, by which the shell knows whether this very failure has been said.
  const failure = computed(() => (query.error.value ? { ...refusalOf(query.error.value) } : undefined))
  const outage = computed(() => (mayPass(query.error.value) ? failure.value : undefined))
  const refusal = computed(() => (data.value && outage.value ? undefined : failure.value))

  if (!options.isLive) {
    useReadings().own.push({ data, outage, load })
    useWatchedByShell({ data, outage, load })
  }
  watch(reconnects, () => outage.value && load())
  watch(
    () => options.typed?.value,
    (_, __, onCleanup) => {
      typing = setTimeout(load, TYPING_MS)
      onCleanup(() => clearTimeout(typing))
    },
  )
  onScopeDispose(() => (isClosed = true))
  return { data, at: computed(() => query.data.value?.at), refusal, failure, busy: query.isLoading, load }
}
