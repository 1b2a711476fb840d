import { call } from '@/shared/api/http'
import { tabStorage } from '@/shared/storage'
import { TOUR } from './lazy'

export const ROLES = ['member', 'secretary', 'headquarters'] as const
export type Role = (typeof ROLES)[number]
/** The button that was pressed in this tab. */
export const TOUR_ROLE = 'hub.tour-role'

/** Signs in to the demo. The app starts anew, so that nothing is left of the last role. */
export async function enterAs(role: Role, to = '/'): Promise<void> {
  // The API's document describes every hub, so it lacks this route.
  const { gathering } = (await call('POST', `/api/demo/sign-in/${role}`)) as { gathering?: string }
  tabStorage.setItem(TOUR, gathering ?? '')
  tabStorage.setItem(TOUR_ROLE, role)
  location.replace(role !== 'member' && gathering && to === '/' ? `/console/${gathering}` : to)
}
