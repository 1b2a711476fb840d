import { getTogether, readAhead } from '@/shared/api/reads'
import type { TodayView } from '@/shared/api/schema'

let asked: Promise<TodayView>

/** Asks for what Today shows first, unless that has been done and nothing has used the answer yet. */
export function readToday(): Promise<TodayView> {
  if (readAhead.has('/api/now')) return asked
  return (asked = getTogether('/api/today', {
    now: '/api/now',
    study: '/api/study',
    censuses: '/api/censuses',
  }))
}

/** Where a gathering runs, its room loads while Today is read. */
export function prepareToday(): void {
  readToday()
    .then(({ now }) => now.live[0] && import('@/member/gatherings/room/Room.vue'))
    .catch(() => undefined)
}
