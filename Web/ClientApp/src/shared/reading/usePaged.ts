import { computed, ref, type Ref } from 'vue'
import { useReader, type Reader, type ReaderOptions } from './useReader'

export interface Page<T> {
  items: T[]
  next?: string
}
export type List<T> = Omit<ReturnType<typeof usePaged<T>>, 'pages' | 'first' | 'answered'>

interface PagedOptions<P> extends Omit<ReaderOptions, 'typed' | 'kept'> {
  /** The search word, where the page has its own. */
  word?: Ref<string>
  /** What was found for that word before. */
  keptPages?: P[]
}

/** A list that is read page by page. Reading again keeps its length; another key or word starts it over. */
export function usePaged<T, Rest = unknown>(
  read: (word: string | undefined, from?: string) => Promise<Page<T> & Rest>,
  { word = ref(''), keptPages, ...options }: PagedOptions<NoInfer<Page<T> & Rest>> = {},
) {
  type Pages = { word?: string; pages: (Page<T> & Rest)[] }
  /** The list to which a page is to be added. It is remembered, because a refresh may overtake that read. */
  let growing: Pages | undefined
  let keepsPages = false

  async function readPages(): Promise<Pages> {
    const [asked, held, key] = [word.value.trim() || undefined, data.value, JSON.stringify(options.key?.())]
    const known = held && held.word === asked ? held.pages : []
    const wanted = known.length + (held === growing ? 1 : 0)
    const pages = keepsPages ? [...known] : []
    do pages.push(await read(asked, pages.at(-1)?.next))
    while (pages.length < wanted && pages.at(-1)!.next && key === JSON.stringify(options.key?.()))
    return { word: asked, pages }
  }

  const kept = keptPages && { answer: { word: word.value.trim(), pages: keptPages }, at: 0 }
  const { data, ...reader }: Reader<Pages> = useReader(readPages, { ...options, kept, typed: word })
  const pages = computed(() => data.value?.pages)
  const next = computed(() => pages.value?.at(-1)?.next)

  async function more(): Promise<void> {
    if (!next.value) return
    growing = data.value
    // Pages that are being read again, or could not be, are out of date.
    keepsPages = !reader.busy.value && !reader.failure.value
    const loading = reader.load()
    keepsPages = false
    await loading
  }
  const items = computed(() => pages.value?.flatMap((it): T[] => it.items))
  /** The word for which the rows were found. */
  const answered = computed(() => data.value?.word)
  return { ...reader, word, answered, pages, first: computed(() => pages.value?.[0]), items, next, more }
}
