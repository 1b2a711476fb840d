import { computed, shallowRef, watch, type Ref } from 'vue'
import { get } from '@/shared/api/http'
import { refusalOf } from '@/shared/api/refusal'
import type { MeetingOffer, MeetingPreview } from '@/shared/api/schema'
import type { GatheringType, Refusal } from '@/shared/api/wire'

/** What an organisation can hold, and who the chosen kind would call. The last answers stay on screen while new ones load. */
export function useOffer(
  node: Ref<string>,
  type: Ref<GatheringType>,
  subtree: Ref<boolean>,
  activists: Ref<boolean>,
) {
  const offer = shallowRef<MeetingOffer & { id: string }>()
  const preview = shallowRef<MeetingPreview>()
  const refusal = shallowRef<Refusal>()
  const kind = computed(() => offer.value?.kinds.find((it) => it.type === type.value))
  let turn = 0
  let loading = Promise.resolve()

  async function read(mine: number, again: boolean) {
    const id = node.value
    if (again || offer.value?.id !== id) {
      const answer = await get('/api/nodes/{id}/meeting-kinds', { id })
      if (mine !== turn) return
      offer.value = { ...answer, id }
    }
    const instead = kind.value?.refusal && offer.value.kinds.find((it) => !it.refusal)
    if (instead) return void (type.value = instead.type)
    const scope = { type: type.value, subtree: subtree.value, activists: activists.value }
    const answer = await get('/api/nodes/{id}/meeting-preview', { id, ...scope })
    if (mine === turn) preview.value = answer
  }

  function load(again = true) {
    const mine = ++turn
    refusal.value = undefined
    loading = read(mine, again).catch((error) => {
      if (mine === turn) refusal.value = refusalOf(error)
    })
  }

  watch([node, type, subtree, activists], () => load(false))
  return { offer, kind, preview, refusal, load, settled: () => loading }
}
