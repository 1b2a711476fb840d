import { watchEffect } from 'vue'
import { OFFLINE_TODAY, useSession } from '@/shared/stores/session'

type Part = 'sessions' | 'dues' | 'chat' | 'answers' | 'notices' | 'census' | 'later'
export interface SavedRow {
  what: string
  line?: string
}
type Saved = { member?: string } & Partial<Record<Part, SavedRow[]>>

export const readSaved = () => JSON.parse(localStorage.getItem(OFFLINE_TODAY) ?? '{}') as Saved

/** Saves what a part of Today says, to show it offline. `rows` is undefined until the part has loaded. */
export function useSavedRows(part: Part, rows: () => SavedRow[] | undefined): void {
  const session = useSession()
  watchEffect(() => {
    const [member, shown] = [session.me?.member, rows()]
    if (!member || !shown) return
    try {
      const saved = readSaved()
      const own = saved.member === member ? saved : { member }
      localStorage.setItem(OFFLINE_TODAY, JSON.stringify({ ...own, [part]: shown }))
    } catch {
      // With full storage, only the offline copy is missing.
    }
  })
}
