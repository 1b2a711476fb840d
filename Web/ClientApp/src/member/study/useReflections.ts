import { computed, onMounted, onUnmounted, ref, shallowRef } from 'vue'
import { get } from '@/shared/api/http'
import { refusalOf } from '@/shared/api/refusal'
import type { OwnReflection, ReflectionView } from '@/shared/api/schema'
import type { Refusal } from '@/shared/api/wire'
import { command } from '@/shared/live/command'
import { isTopic } from '@/shared/live/ids'
import { useEvent } from '@/shared/live/useEvent'
import { useLive } from '@/shared/stores/live'
import { useSession } from '@/shared/stores/session'

/** One at the top, and what was answered below it in the order in which it is read. */
export interface Branch {
  top: ReflectionView
  answers: { it: ReflectionView; depth: number }[]
  /** Answers that have not been read yet. */
  left: number
}

/** Puts what was read among what is known. */
export function merge(known: ReflectionView[], read: ReflectionView[]): ReflectionView[] {
  const all = new Map([...known, ...read].map((it) => [it.seq, it]))
  return [...all.values()].sort((a, b) => a.seq - b.seq)
}

/** As {@link merge}, for what has just come: who is answered has one answer more. */
export function arrive(known: ReflectionView[], changed: ReflectionView[]): ReflectionView[] {
  const seen = new Set([...known, ...changed.filter((it) => !it.to)].map((it) => it.seq))
  const more = (top: ReflectionView) =>
    changed.some((it) => it.seq === top.seq)
      ? 0
      : changed.filter((it) => it.root === top.seq && !seen.has(it.seq)).length
  return merge(
    known.map((it) => (it.to || !more(it) ? it : { ...it, answers: (it.answers ?? 0) + more(it) })),
    changed,
  )
}

/** As {@link merge}, for what is read beside the pushes. They count every new answer, so it must not be counted here too. */
export function reread(known: ReflectionView[], read: ReflectionView[]): ReflectionView[] {
  const counts = new Map(known.map((it) => [it.seq, it.answers]))
  return merge(
    known,
    read.map((it) => ({ ...it, answers: counts.get(it.seq) ?? it.answers })),
  )
}

/** The newest branch first; an answer stands below what it answers, the oldest first. */
export function branches(items: ReflectionView[]): Branch[] {
  const below = new Map<number, ReflectionView[]>()
  for (const it of items) below.set(it.to ?? 0, [...(below.get(it.to ?? 0) ?? []), it])
  const walk = (to: number, depth: number): Branch['answers'] =>
    (below.get(to) ?? []).flatMap((it) => [{ it, depth }, ...walk(it.seq, depth + 1)])
  return [...(below.get(0) ?? [])].reverse().map((top) => {
    const answers = walk(top.seq, 1)
    return { top, answers, left: Math.max(0, (top.answers ?? 0) - answers.length) }
  })
}

/** The key of the sentence that says why it earned nothing. Whose words it resembles is told to nobody. */
export const whyOf = (it?: OwnReflection) =>
  it?.worth && it.worth !== 'point' && it.worth !== 'nothing' ? `study.thread.worth.${it.worth}` : undefined

/** The thread below an item, or of a topic. What comes while somebody reads there waits above it, so that nothing moves under their eyes. */
export function useReflections(id: string, isRead: () => boolean, start?: number) {
  const live = useLive()
  const session = useSession()
  const items = shallowRef<ReflectionView[]>()
  const waiting = shallowRef<ReflectionView[]>([])
  const own = ref(new Map<number, OwnReflection>())
  const officer = ref(false)
  const more = ref(false)
  const refusal = ref<Refusal>()
  /** The member's last post, once it is stored. */
  const posted = ref<OwnReflection>()
  /** Who was led to an earlier one begins there, and not with the newest. */
  const from = ref(start)
  /** Up to which answer each branch has been read without a gap. */
  const reached = new Map<number, number>()
  /** A push came before the first page, which may be older than it. */
  let isOvertaken = false

  async function read(parts: { before?: number; root?: number; after?: number } = {}, put = merge) {
    try {
      const page = await get(isTopic(id) ? '/api/topics/{id}/replies' : '/api/study/items/{id}/reflections', {
        id,
        ...parts,
      })
      if (!parts.root && (parts.before || !items.value)) more.value = page.more
      items.value = put(items.value ?? [], page.items)
      for (const it of page.items) reached.set(it.root, Math.max(reached.get(it.root) ?? 0, it.seq))
      for (const it of page.own) own.value.set(it.seq, it)
      officer.value = page.officer
      refusal.value = undefined
      if (!isOvertaken) return
      isOvertaken = false
      await read(parts)
    } catch (error) {
      refusal.value = refusalOf(error)
    }
  }
  /** Watched before it is read: nothing comes between the two. */
  async function load() {
    await command(live.connection, 'WatchItem', id, true).catch(() => undefined)
    await read(from.value && !items.value ? { before: from.value + 1 } : {})
  }
  async function newest() {
    from.value = items.value = undefined
    waiting.value = []
    await read()
  }
  function show() {
    items.value = arrive(items.value ?? [], waiting.value)
    waiting.value = []
  }
  useEvent('reflections', ({ item, changed }) => {
    if (item !== id) return
    if (!items.value) return void (isOvertaken = true)
    const known = new Set(items.value.map((it) => it.seq))
    const goesIn = (it: ReflectionView) => known.has(it.seq) || it.by === session.me?.member || !isRead()
    items.value = arrive(items.value, changed.filter(goesIn))
    // An answer to something further down is read with it.
    const later = changed.filter((it) => !goesIn(it) && (!it.to || known.has(it.root)))
    waiting.value = merge(waiting.value, later)
  })

  async function run(method: string, ...args: unknown[]) {
    posted.value = undefined
    const { seq, worth } = await command(live.connection, method, id, ...args)
    if (seq && worth) own.value.set(seq, (posted.value = { seq, worth, appealed: false }))
    await (from.value ? newest() : read({}, reread))
  }
  // On a live connection, onUp loads at once.
  if (live.connection.status !== 'live') onMounted(load)
  onUnmounted(live.connection.onUp(load))
  onUnmounted(() => void command(live.connection, 'WatchItem', id, false).catch(() => undefined))

  const list = computed(() => items.value && branches(items.value))
  const older = () => read({ before: list.value?.at(-1)?.top.seq })
  const answers = (root: number) => read({ root, after: reached.get(root) })
  return {
    id,
    list,
    waiting,
    own,
    posted,
    officer,
    more,
    refusal,
    from,
    load,
    newest,
    show,
    run,
    older,
    answers,
  }
}
export type Thread = ReturnType<typeof useReflections>
