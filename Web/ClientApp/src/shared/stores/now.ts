import { defineStore } from 'pinia'
import { ref, shallowRef, watch } from 'vue'
import { readNow } from '@/shared/api/gatherings'
import { askedAt } from '@/shared/api/http'
import { tellRead } from '@/shared/api/own'
import { refusalOf } from '@/shared/api/refusal'
import { serverNow } from '@/shared/live/clock'
import type { Brief, CurrentView, News, Refusal } from '@/shared/api/wire'
import { sitemap } from '@/shared/shell/sitemap'
import { useLive } from './live'
import { useOwn } from './own'
import { useSession } from './session'

/** Phones ring ten seconds after a summons that no visible page has shown; thousands of pages show it in one moment. */
const SHOWN_MS = { least: 1_000, spread: 7_000 }

/** Once the page has its own things, even over a slow network. */
const FETCH_ROOM_MS = 5_000

/** The call's script brings the room's along. */
function fetchRoom(): void {
  if (import.meta.env.PROD && navigator.onLine)
    import('@/member/gatherings/voice/Call.vue').catch(() => undefined)
}

const lists = ['live', 'planned'] as const
const homeOf = ({ state, trial }: Brief) =>
  state === 'open' ? 'live' : state === 'planned' && !trial ? 'planned' : undefined

/** Puts a gathering into the list of its state. One that is over is in neither. */
export function place(view: CurrentView, brief: Brief): CurrentView {
  const next = { ...view }
  const known = lists.flatMap((list) => view[list]).find((it) => it.id === brief.id)
  for (const list of lists) next[list] = view[list].filter((it) => it.id !== brief.id)
  const home = homeOf(brief)
  if (!home) return next
  // What is pushed does not say where the member is, or how many have asked for leave.
  const one = {
    excusedAhead: known?.excusedAhead,
    ...brief,
    mine: brief.mine && { ...known?.mine, ...brief.mine },
  }
  next[home] = [...next[home], one].sort((a, b) => a.opensAt - b.opensAt)
  return next
}

/** What runs and what comes: read once, then kept by what the hub pushes. */
export const useNowStore = defineStore('now', () => {
  const live = useLive()
  const own = useOwn()
  const session = useSession()
  const view = shallowRef<CurrentView>()
  const refusal = ref<Refusal>()
  const loading = ref(false)
  /** A summons that has just come in, for the banner. */
  const summons = shallowRef<News>()
  let readAt = 0

  async function load(): Promise<void> {
    loading.value = true
    try {
      await live.connection.left
      const { answer, at, heard, stale } = await live.connection.readDuring(
        'news',
        readNow,
        askedAt('/api/now'),
      )
      view.value = heard.reduce<CurrentView>((view, news) => place(view, news.gathering), answer)
      readAt = at
      // The seat may have been taken on another device.
      if (summons.value && answer.live.find((it) => it.id === summons.value?.gathering.id)?.mine?.inside)
        dismiss()
      refusal.value = undefined
      if (stale) void load()
    } catch (error) {
      refusal.value = refusalOf(error)
    } finally {
      loading.value = false
    }
  }

  function put(brief: Brief): void {
    if (view.value) view.value = place(view.value, brief)
  }

  live.connection.on('news', (news) => {
    put(news.gathering)
    // A meeting that has ended asks nothing more, unless its round lasts for days.
    if (news.kind === 'closed' && view.value?.asks) {
      const asks = view.value.asks.filter(
        (it) => it.gathering !== news.gathering.id || it.round?.span === 'days',
      )
      view.value = { ...view.value, asks: asks.length ? asks : undefined }
    }
    const muted = own.muted.has(news.gathering.id) || own.muted.has(news.gathering.node)
    if (sitemap.value?.isOwnMeeting(news.gathering, session) === false) return
    if (news.kind === 'opened' || news.kind === 'again') summons.value = muted ? undefined : news
    else if (summons.value?.gathering.id === news.gathering.id) summons.value = undefined
  })
  let told: News | undefined
  function shown(): void {
    const news = summons.value
    if (!news || news === told || document.visibilityState === 'hidden') return
    told = news
    // A request that is held up somewhere must not silence the next call, which comes a minute later at the earliest.
    const until = serverNow() + SHOWN_MS.least
    const { id } = news.gathering
    setTimeout(
      () =>
        void live.connection
          .invoke('Shown', id, Math.round(until))
          .catch(() => tellRead(id, until))
          .catch(() => undefined),
      SHOWN_MS.least + Math.random() * SHOWN_MS.spread,
    )
  }
  watch(summons, shown)
  const seen = new Set<string>()
  /** Their cards are before the member's eyes, as a summons would be. */
  function look(live: Brief[]): void {
    if (document.visibilityState === 'hidden') return
    for (const it of live.filter((it) => !seen.has(it.id))) {
      seen.add(it.id)
      void tellRead(it.id, serverNow()).catch(() => seen.delete(it.id))
    }
  }
  document.addEventListener('visibilitychange', shown)
  // Read on one device is read on all; what its reader is looking at stays until they act.
  live.connection.on('notice', ({ kind, id }) => {
    if (kind === 'inbox' && id === summons.value?.gathering.id && document.visibilityState === 'hidden')
      summons.value = undefined
  })
  // What happened while the line was down was not pushed.
  live.connection.onUp(() => {
    if (view.value && live.connection.missedNews(readAt)) void load()
  })

  // Otherwise every open page would fetch the room in the moment of a summons.
  live.connection.onUp(() => setTimeout(fetchRoom, FETCH_ROOM_MS))

  const dismiss = () => (summons.value = undefined)
  return { view, refusal, loading, summons, load, look, put, dismiss }
})
