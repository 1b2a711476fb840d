/**
 * Runs while the app is still being downloaded, and asks for what the app would ask for next, one round trip after the
 * other: who is signed in, what Today says, the live connection. Over a slow network all of that then arrives before the
 * app does. It must not import Vue, or it would wait for it.
 */
import { glanceAt, stalled } from '@/member/now/glance'
import { prepareToday, readToday } from '@/member/now/read'
import { getAhead } from '@/shared/api/reads'
import { pointsKey } from '@/shared/api/points'
import type { RefusedError } from '@/shared/api/refusal'
import { knownLocale } from '@/shared/i18n/choice'
import { linkedRoom, waitForTurn } from '@/shared/live/entrance'
import { openAhead } from '@/shared/live/signalr'
import { deviceStorage } from '@/shared/storage'

let started = false
/** The app has come, and from now on says by itself what is missing. */
export const takeOver = () => (started = true)

const today = location.pathname === '/'

async function connect(): Promise<unknown> {
  const turn = linkedRoom ? waitForTurn(linkedRoom) : undefined
  const me = await getAhead('/api/me', turn).catch((error: RefusedError) => error)
  if (me instanceof Error) return me.status === 401 && import('@/public/organisation/sign-in/SignIn.vue')
  if (me.mustChange || !(today || linkedRoom)) return
  openAhead()
  if (linkedRoom) return import('@/member/gatherings/room/Room.vue')
  if (!deviceStorage.getItem(pointsKey(me.member))) void getAhead('/api/me/own')
}

async function glance(): Promise<void> {
  prepareToday()
  const view = await readToday()
  const app = document.querySelector('#app:empty')
  const loaded = performance.getEntriesByName(document.scripts[0]!.src).length
  if (!app || loaded || knownLocale() === 'en') return
  document.documentElement.classList.toggle('large-type', deviceStorage.getItem('hub.large') === '1')
  // The app takes its place.
  app.append(glanceAt(view))
}

/** A script that arrived and failed is not the network's fault. */
let hasThrown = false
addEventListener('error', () => (hasThrown = true))

/** Only the newest browsers ask twice for a script that broke off, so it takes a new start. */
export function offerNewStart(): void {
  const again = () => location.reload()
  document.querySelector('#app')?.replaceChildren(stalled(again, hasThrown))
  addEventListener('online', again)
}

addEventListener('load', () => started || offerNewStart())

// The app asks for all of it again, and says so where something is missing.
void Promise.allSettled([connect(), today && glance()])
