import { watchEffect } from 'vue'
import { deviceStorage } from '@/shared/storage'
import { OFFLINE_TODAY, useSession } from '@/shared/stores/session'

type Part = 'sessions' | 'answers' | 'notices' | 'census' | 'transfers' | 'later'
export interface SavedRow {
  what: string
  line?: string
}
interface Saved extends Partial<Record<Part, SavedRow[]>> {
  member?: string
  /** Never the amount: it reveals the member's pay, and the copy can be read without signing in. */
  dues?: { state?: string; unpaid: boolean; at: number }
}

export const readSaved = () => JSON.parse(deviceStorage.getItem(OFFLINE_TODAY) ?? '{}') as Saved

/** Saves what a part of Today says, to show it offline. `value` is undefined until the part has loaded. */
export function useSaved<K extends Exclude<keyof Saved, 'member'>>(part: K, value: () => Saved[K]): void {
  const session = useSession()
  watchEffect(() => {
    const [member, shown] = [session.me?.member, value()]
    if (!member || shown === undefined) return
    const saved = readSaved()
    const own = saved.member === member ? saved : { member }
    deviceStorage.setItem(OFFLINE_TODAY, JSON.stringify({ ...own, [part]: shown }))
  })
}
