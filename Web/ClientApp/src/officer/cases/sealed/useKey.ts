import { onBeforeUnmount, ref } from 'vue'
import { call } from '@/box/cases/call'
import { refusalOf } from '@/shared/api/refusal'

const IDLE_MS = 15 * 60_000
/** Typing counts as being there. The hub is told so at most this often. */
const STIR_MS = 60_000
/** After these, nothing that was read may stay on the screen. */
const CLOSING = ['disclosure.locked', 'request.not-signed-in']

export type Ask = <T = undefined>(route: string, body?: object) => Promise<T>

/** The token of an unlocked key. It lives in this page's memory, and goes with the page or after 15 idle minutes. */
export function useKey() {
  const token = ref('')
  let askedAt = 0
  // By the clock on the wall, because timers stand still while a laptop sleeps.
  const watching = setInterval(() => Date.now() - askedAt >= IDLE_MS && lock(), 1_000)

  const ask: Ask = async (route, body = {}) => {
    askedAt = Date.now()
    try {
      return await call(`/api/sealed/${route}`, body, { 'X-Unlock': token.value }, 'same-origin')
    } catch (error) {
      if (CLOSING.includes(refusalOf(error).rule)) token.value = ''
      throw error
    }
  }
  function lock() {
    if (token.value) ask('lock').catch(() => undefined)
    token.value = ''
  }
  addEventListener('pagehide', lock)
  onBeforeUnmount(() => {
    clearInterval(watching)
    removeEventListener('pagehide', lock)
    lock()
  })
  return { token, ask, lock, isQuiet: () => Date.now() - askedAt >= STIR_MS }
}
