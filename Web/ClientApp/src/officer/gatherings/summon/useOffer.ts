import { computed, watch, type Ref } from 'vue'
import { get } from '@/shared/api/http'
import type { MeetingOffer } from '@/shared/api/schema'
import type { GatheringType } from '@/shared/api/wire'
import { useReader } from '@/shared/reading/useReader'
import { readOffer } from './usualAgenda'

export type SummonScope = ReturnType<ReturnType<typeof useOffer>['scope']>

/** What an organisation can hold, and who the chosen kind would call. */
export function useOffer(
  node: Ref<string>,
  type: Ref<GatheringType>,
  subtree: Ref<boolean>,
  activists: Ref<boolean>,
  ticked: Ref<string[]>,
) {
  const kinds = useReader(() => readOffer(node.value), {
    key: () => node.value,
    when: () => node.value,
  })
  /** The last kinds stay while another organisation's are read, so that the form does. */
  const offer = computed<MeetingOffer | undefined>((last) => kinds.data.value ?? last)
  const kind = computed(() => offer.value?.kinds.find((it) => it.type === type.value))
  watch(kind, (chosen) => {
    const instead = chosen?.refusal && offer.value!.kinds.find((it) => !it.refusal)
    if (instead) type.value = instead.type
  })

  /** The only branches that are called, where the kind lets some be chosen. */
  const branches = computed(() =>
    kind.value?.hasScope && subtree.value && ticked.value.length ? ticked.value : undefined,
  )
  watch(node, () => (ticked.value = []))
  const scope = () => ({
    id: node.value,
    type: type.value,
    subtree: subtree.value,
    activists: activists.value,
    branches: branches.value?.join(' '),
  })
  const called = useReader(() => get('/api/nodes/{id}/meeting-preview', scope()), {
    key: scope,
    when: () => kinds.data.value,
  })
  const load = () => Promise.all([kinds.load(), called.load()])

  async function settled(): Promise<void> {
    if (!called.data.value) await load()
  }
  const refusal = computed(() => kinds.failure.value ?? called.failure.value)
  return { offer, kind, preview: called.data, refusal, load, settled, scope, branches }
}
