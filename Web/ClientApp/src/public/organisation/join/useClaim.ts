import { onMounted, onUnmounted, shallowRef } from 'vue'
import { post, type Asked } from '@/shared/api/http'
import { isLasting, refusalOf } from '@/shared/api/refusal'
import type { OwnClaim } from '@/shared/api/schema'
import { randomId } from '@/shared/live/ids'
import { deviceStorage } from '@/shared/storage'
import { useEntry } from './useEntry'

/** The ticket stays on the device, so that whoever scans again finds their claim instead of making a second one. */
const TICKET = 'hub.claim'
const EVERY_MS = 4_000

/** This device's claim. Once an officer has confirmed it, the member is signed in. */
export function useClaim() {
  const { enter, device } = useEntry()
  const claim = shallowRef<OwnClaim>()
  let ticket = deviceStorage.getItem(TICKET) ?? randomId()
  let isAsking = false

  function forget() {
    deviceStorage.removeItem(TICKET)
    claim.value = undefined
    ticket = randomId()
  }

  async function make(typed: Omit<Asked<'/api/join/claim'>, 'ticket'>) {
    claim.value = await post('/api/join/claim', { ...typed, ticket })
    deviceStorage.setItem(TICKET, ticket)
  }

  async function ask() {
    if (isAsking || document.hidden || !deviceStorage.getItem(TICKET) || claim.value?.state === 'refused')
      return
    isAsking = true
    try {
      claim.value = await post('/api/join/claim/status', { ticket })
      if (claim.value.state !== 'confirmed') return
      await post('/api/join/claim/enter', { ticket, device })
      deviceStorage.removeItem(TICKET)
      await enter()
    } catch (error) {
      if (isLasting(refusalOf(error))) forget()
    } finally {
      isAsking = false
    }
  }

  const timer = setInterval(ask, EVERY_MS)
  onMounted(ask)
  onUnmounted(() => clearInterval(timer))
  return { claim, make, forget }
}
