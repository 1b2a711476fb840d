import { onUnmounted, ref, shallowRef, watch } from 'vue'
import { refusalOf } from '@/shared/api/refusal'
import type { CaseReadership } from '@/shared/api/schema'
import type { Refusal } from '@/shared/api/wire'

const TYPING_MS = 400

/** Who would read a case that is being written. That changes with the names in it, so it is asked for again after each change. */
export function useReadership<T>(
  written: () => T,
  ask: (it: T) => Promise<CaseReadership>,
  known?: CaseReadership,
) {
  const readership = shallowRef(known)
  const fault = ref<Refusal>()
  let typing: ReturnType<typeof setTimeout> | undefined
  let asked = 0

  async function preview() {
    const turn = ++asked
    const answer = await ask(written()).catch(refusalOf)
    if (turn !== asked) return
    ;[readership.value, fault.value] = 'rule' in answer ? [undefined, answer] : [answer, undefined]
  }
  watch(written, () => {
    clearTimeout(typing)
    typing = setTimeout(preview, TYPING_MS)
  })
  onUnmounted(() => clearTimeout(typing))
  return { readership, fault, preview }
}
