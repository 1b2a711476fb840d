import { nextTick, onUnmounted } from 'vue'
import { post } from '@/shared/api/http'
import { useStudy } from '@/shared/stores/study'

const WHOLE = 1_000
/** Somebody who has only begun, or is through, starts at the top. */
const BETWEEN = [50, 900] as const

/** Where somebody is in a text: kept when they leave it, and found again on each of their devices. */
export function usePlace(id: string) {
  const study = useStudy()
  let version = 0
  let told = -1
  let furthest = 0
  /** How far one scrolls until the end of the text is on the screen: what members write below it is no part of it. */
  const room = () => {
    const end = document.querySelector('.prose')?.getBoundingClientRect().bottom ?? 0
    return end + window.scrollY - window.innerHeight
  }
  const place = () => (room() > 0 ? Math.min(WHOLE, Math.round((WHOLE * window.scrollY) / room())) : WHOLE)
  const note = () => (furthest = Math.max(furthest, place()))

  async function tell() {
    if (!version || furthest === told) return
    told = furthest
    study.opened(id, version, told)
    await post('/api/study/items/{id}/read', { version, place: told }, { id }).catch(() => (told = -1))
  }
  /** The text is on the screen. */
  async function open(shown: number, at: number) {
    version = shown
    told = -1
    await nextTick()
    furthest = at
    if (at > BETWEEN[0] && at < BETWEEN[1]) window.scrollTo({ top: (room() * at) / WHOLE })
    note()
    await tell()
  }
  const hide = () => document.visibilityState === 'hidden' && void tell()
  window.addEventListener('scroll', note, { passive: true })
  document.addEventListener('visibilitychange', hide)
  onUnmounted(() => {
    window.removeEventListener('scroll', note)
    document.removeEventListener('visibilitychange', hide)
    void tell()
  })
  return open
}
