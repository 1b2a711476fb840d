import { defineStore } from 'pinia'
import { computed, ref, shallowRef, watch } from 'vue'
import { askedAt, get, readAhead } from '@/shared/api/http'
import { tellRead } from '@/shared/api/own'
import { refusalOf } from '@/shared/api/refusal'
import type { StudyBrief, StudyWeek } from '@/shared/api/schema'
import type { Events, Refusal } from '@/shared/api/wire'
import { serverNow } from '@/shared/live/clock'
import { isStudy } from '@/shared/live/ids'
import { deviceStorage } from '@/shared/storage'
import { useLive } from './live'
import { OFFLINE_WEEK, useSession } from './session'

/** Phones ring ten seconds after an emergency that no visible page has shown; thousands of pages show it in one moment. */
const SHOWN_MS = { least: 1_000, spread: 7_000 }
/** Thousands open these pages in the same minute, so they must not cost an extra request. */
const BUSY_PAGES = /^\/($|study|room)/
const DAY_MS = 86_400_000
const ZONE_MS = 8 * 3_600_000
const dayOf = (it: StudyBrief) => Math.floor((it.at + ZONE_MS) / DAY_MS)

/** The newest day first, within a day the higher level: as the hub puts them. */
const order = (a: StudyBrief, b: StudyBrief) => dayOf(b) - dayOf(a) || a.level - b.level || b.at - a.at

/** Puts an item where it belongs among the others; the same one comes once. */
export function put(items: StudyBrief[], item: StudyBrief): StudyBrief[] {
  const known = items.find((it) => it.id === item.id)
  const one = known ? { ...item, read: known.read, place: known.place } : item
  return [...items.filter((it) => it.id !== item.id), one].sort(order)
}

/** This week's reading: read once, then kept by what the hub tells. The last one stays on the device for when the network is away. */
export const useStudy = defineStore('study', () => {
  const live = useLive()
  const session = useSession()
  const week = shallowRef<StudyWeek>()
  const refusal = ref<Refusal>()
  /** When what is shown was read, where the hub cannot be reached now. */
  const keptAt = ref<number>()
  /** An emergency that has just come in, for the banner. */
  const urgent = shallowRef<StudyBrief>()
  const news = computed(() => week.value?.items.filter((it) => it.column === 'news') ?? [])
  let readAt = 0

  async function load(): Promise<void> {
    try {
      const { answer, at, heard, stale } = await live.connection.readDuring(
        'study',
        // The week of a hub without study is empty, and only Today's answer has it.
        () =>
          session.has('study') || readAhead.has('/api/study')
            ? get('/api/study')
            : get('/api/today').then((it) => it.study),
        askedAt('/api/study'),
      )
      week.value = answer
      readAt = at
      refusal.value = keptAt.value = undefined
      heard.forEach(apply)
      keep()
      if (stale) void load()
    } catch (error) {
      const found = refusalOf(error)
      if (found.rule === 'client.unreachable') recall()
      refusal.value = week.value ? undefined : found
    }
  }
  function keep(): void {
    const held = { member: session.me?.member, at: keptAt.value ?? serverNow(), week: week.value }
    deviceStorage.setItem(OFFLINE_WEEK, JSON.stringify(held))
  }
  function recall(): void {
    const held = JSON.parse(deviceStorage.getItem(OFFLINE_WEEK) ?? 'null') as {
      member?: string
      at: number
      week?: StudyWeek
    } | null
    if (held?.week && (!session.me || held.member === session.me.member))
      [week.value, keptAt.value] = [held.week, held.at]
  }

  function change(how: (items: StudyBrief[]) => StudyBrief[]): void {
    const now = week.value
    if (!now) return
    const pick = now.pick && how([now.pick])[0]
    week.value = {
      ...now,
      items: how(now.items),
      urgent: how(now.urgent),
      corrected: how(now.corrected),
      pick,
    }
    keep()
  }
  /** The member has opened it, or leaves it there. */
  function opened(id: string, version: number, place: number): void {
    const now = week.value
    if (!now) return
    change((items) => items.map((it) => (it.id === id ? { ...it, read: version, place } : it)))
    const others = (items: StudyBrief[]) => items.filter((it) => it.id !== id)
    week.value = { ...week.value!, urgent: others(now.urgent), corrected: others(now.corrected) }
    keep()
    if (urgent.value?.id === id) urgent.value = undefined
  }

  live.connection.on('study', (news) => {
    if (news.kind === 'urgent' && news.item) urgent.value = news.item
    if (news.kind === 'gone' && urgent.value?.id === news.id) urgent.value = undefined
    apply(news)
  })
  function apply({ kind, id, item }: Events['study']): void {
    if (kind === 'gone') {
      if (!week.value) recall()
      if (week.value)
        week.value = { ...week.value, replies: week.value.replies.filter((it) => it.item !== id) }
      change((items) => items.filter((it) => it.id !== id))
    }
    if (!item || !week.value) return
    change((all) => (all.some((it) => it.id === id) ? put(all, item) : all))
    const { items, urgent: top, corrected, pick, monday } = week.value
    const read = [...items, pick].find((it) => it?.id === id)?.read
    week.value = {
      ...week.value,
      items: item.at + ZONE_MS < Date.parse(monday) ? items : put(items, item),
      urgent: kind === 'urgent' ? put(top, item) : top,
      corrected: read && read < item.version ? put(corrected, { ...item, read }) : corrected,
    }
    keep()
  }
  live.connection.on('notice', ({ kind, id }) => {
    if (kind === 'answered' && isStudy(id) && week.value) void load()
  })
  live.connection.onUp(() => {
    if (week.value) {
      if (live.connection.missedNews(readAt)) void load()
      return
    }
    if (!deviceStorage.getItem(OFFLINE_WEEK)) return
    // The offline copy may hold an item that has since been withdrawn: empty it or refresh it.
    if (BUSY_PAGES.test(location.pathname)) keep()
    else void load()
  })
  watch(
    () => session.state,
    (state) => {
      if (state !== 'out') return
      week.value = urgent.value = undefined
    },
  )

  let told: string | undefined
  function shown(): void {
    const id = urgent.value?.id
    if (!id || id === told || document.visibilityState === 'hidden') return
    told = id
    setTimeout(
      () => void tellRead(id).catch(() => undefined),
      SHOWN_MS.least + Math.random() * SHOWN_MS.spread,
    )
  }
  watch(urgent, shown)
  document.addEventListener('visibilitychange', shown)

  const dismiss = () => (urgent.value = undefined)
  return { week, news, refusal, keptAt, urgent, load, recall, opened, dismiss }
})
