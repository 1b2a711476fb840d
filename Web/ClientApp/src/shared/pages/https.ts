import { shallowRef } from 'vue'
import { get } from '@/shared/api/http'
import type { HttpsView } from '@/shared/api/schema'

const view = shallowRef<HttpsView>()
let hasAsked = false

async function ask(): Promise<void> {
  hasAsked = true
  try {
    view.value = await get('/api/https')
  } catch {
    addEventListener('online', ask, { once: true })
  }
}

/** Settles when the two functions below know their answers. Both are reactive. */
export const httpsKnown = location.protocol === 'https:' ? ask() : Promise.resolve()

/** Whether this page came with the hub's self-made certificate. Browsers then refuse a service worker. */
export const isSelfMade = () =>
  location.protocol === 'https:' &&
  ['afterWarning', 'everybodyAfterWarning'].includes(view.value?.speakers ?? '')

/** Where links and QR codes for other people begin. On the hub's own machine, only the hub knows that. */
export function sharedOrigin(): string {
  const isLocal = ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname)
  if (isLocal && !hasAsked) void ask()
  return ((isLocal || isSelfMade()) && view.value?.sharedOrigin) || location.origin
}
