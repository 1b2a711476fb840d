import { defineStore } from 'pinia'
import { computed, shallowRef } from 'vue'
import * as api from '@/shared/api/own'
import { isOutage, refusalOf } from '@/shared/api/refusal'
import { afterCrowd } from '@/shared/live/crowd'

/** When a gathering ends, thousands see their points in one moment: what was seen is told within half a minute. */
const TELL_MS = 30_000
const RETRY_MS = 10_000

/** Drafts, what is muted and what was seen, as all devices of the member know it. */
export const useOwn = defineStore('own', () => {
  const state = shallowRef<api.Own>()
  const muted = computed(() => new Set(state.value?.muted))
  let seen = 0
  let timer: ReturnType<typeof setTimeout> | undefined

  /** Grows with each write that begins or ends: what was read beside one may be older than it. */
  let writes = 0

  let again: ReturnType<typeof setTimeout> | undefined

  async function load(): Promise<void> {
    const before = writes
    const read = await api.readOwnState().catch((error: unknown) => {
      clearTimeout(again)
      if (isOutage(refusalOf(error))) again = setTimeout(load, (1 + Math.random()) * RETRY_MS)
    })
    if (read && before === writes) state.value = read
  }
  async function write(work: Promise<void>): Promise<void> {
    writes++
    await work.finally(() => writes++)
  }
  function end(): void {
    clearTimeout(again)
    clearTimeout(timer)
    state.value = timer = undefined
    seen = 0
  }

  function keep(place: string, text: string): Promise<void> {
    const drafts = state.value?.drafts.filter((it) => it.place !== place) ?? []
    if (state.value) state.value = { ...state.value, drafts: text ? [...drafts, { place, text }] : drafts }
    return write(api.keepDraft(place, text))
  }
  const draftOf = (place: string) => state.value?.drafts.find((it) => it.place === place)?.text ?? ''

  async function mute(place: string, on: boolean): Promise<void> {
    await write(api.mute(place, on))
    await load()
  }

  /** The last entry of the ledger that was shown. */
  function see(points: number): void {
    seen = points
    timer ??= setTimeout(() => afterCrowd(tell), Math.random() * TELL_MS)
  }
  function tell(): void {
    const told = seen
    clearTimeout(timer)
    timer = undefined
    seen = 0
    if (told) void api.tellSeen(told).catch(() => undefined)
  }
  document.addEventListener('visibilitychange', () => document.visibilityState === 'hidden' && tell())

  return { state, muted, load, end, keep, draftOf, mute, see }
})
