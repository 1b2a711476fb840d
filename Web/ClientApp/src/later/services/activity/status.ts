import type { ActivityBrief } from '@/shared/api/schema'
import { serverNow } from '@/shared/live/clock'

/** The key of the word that says how an activity stands. */
export function statusOf({ state, way, endsAt }: ActivityBrief): string {
  if (state !== 'cancelled' && state !== 'declined' && endsAt <= serverNow()) return 'activity.states.over'
  return state === 'seeking' ? `activity.seeking.${way}` : `activity.states.${state}`
}
