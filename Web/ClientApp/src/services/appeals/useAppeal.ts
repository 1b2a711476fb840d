import { onUnmounted, ref, shallowRef, watch } from 'vue'
import { useRouter } from 'vue-router'
import { casePath } from '@/member/cases/api'
import { post } from '@/shared/api/http'
import { refusalOf } from '@/shared/api/refusal'
import type { CaseReadership, FileAppeal } from '@/shared/api/schema'
import type { Refusal } from '@/shared/api/wire'

const TYPING_MS = 400

/** An appeal that is being written. Who would read it changes with the names in it, so it is asked for again after each change. */
export function useAppeal(written: () => FileAppeal, known?: CaseReadership) {
  const router = useRouter()
  const readership = shallowRef(known)
  const fault = ref<Refusal>()
  let typing: ReturnType<typeof setTimeout> | undefined
  let asked = 0

  async function preview() {
    const turn = ++asked
    const answer = await post('/api/appeals/preview', written()).catch(refusalOf)
    if (turn !== asked) return
    ;[readership.value, fault.value] = 'rule' in answer ? [undefined, answer] : [answer, undefined]
  }
  watch(written, () => {
    clearTimeout(typing)
    typing = setTimeout(preview, TYPING_MS)
  })
  onUnmounted(() => clearTimeout(typing))

  async function file(requestId: string) {
    const { id } = await post('/api/appeals', { ...written(), requestId })
    await router.push(casePath(id))
  }
  return { readership, fault, preview, file }
}
