import { onMounted, onUnmounted, ref, shallowRef } from 'vue'
import { readFlags } from '@/shared/api/gatherings'
import { refusalOf } from '@/shared/api/refusal'
import type { AppealView, Flagged, Refusal } from '@/shared/api/wire'

/** Flags are no part of the room's log, so they are asked for as long as the officer looks. */
const EVERY_MS = 5_000

/** A room, or the thread below a study item. */
export interface Judged {
  id: string
  run: (method: string, ...args: unknown[]) => Promise<unknown>
}

export function useFlags(room: Judged) {
  const flags = shallowRef<Flagged[]>([])
  const appeals = shallowRef<AppealView[]>([])
  const withheld = ref(false)
  const refusal = ref<Refusal>()

  let known: string | undefined

  async function load() {
    try {
      const page = await readFlags(room.id, known)
      // Nothing where nothing is new: each reading is put on record.
      if (page) {
        flags.value = page.flags
        appeals.value = page.appeals
        withheld.value = !!page.withheld
        known = page.version
      }
      refusal.value = undefined
    } catch (error) {
      refusal.value = refusalOf(error)
    }
  }
  const timer = setInterval(() => document.visibilityState === 'visible' && void load(), EVERY_MS)
  onMounted(load)
  onUnmounted(() => clearInterval(timer))

  async function run(method: string, ...args: unknown[]) {
    await room.run(method, ...args)
    await load()
  }
  return { flags, appeals, withheld, refusal, run }
}
