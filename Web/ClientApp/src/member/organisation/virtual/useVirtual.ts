import { computed, type Ref, type ShallowRef } from 'vue'
import { readNode } from '@/shared/api/gatherings'
import { useReader } from '@/shared/reading/useReader'
import { act, readVirtual, type Run, type VirtualVerb, type VirtualView, type Wish } from './api'
import type { NodeView, Refusal } from '@/shared/api/wire'
import { useEvent } from '@/shared/live/useEvent'
import { useNotice } from '@/shared/live/useNotice'

export interface VirtualPage {
  view: ShallowRef<VirtualView | undefined>
  node: ShallowRef<NodeView | undefined>
  refusal: Ref<Refusal | undefined>
  load: () => Promise<void>
  run: Run
}

/** One virtual branch or life group: its charter for anyone signed in, its live page for those who belong; read again when told. */
export function useVirtual(id: () => string): VirtualPage {
  const { data, refusal, load } = useReader(
    async () => {
      const view = await readVirtual(id())
      return { view, node: view.mine.member ? await readNode(view.id).catch(() => undefined) : undefined }
    },
    { key: id },
  )
  const shown = computed(() => (refusal.value?.rule === 'request.not-found' ? undefined : data.value))
  const view = computed(() => shown.value?.view)
  const node = computed(() => shown.value?.node)

  /** Carries a command; one that is refused throws, for the sheet that asked to show it. */
  async function run<V extends VirtualVerb>(verb: V, wish?: Wish<V>) {
    await act(id(), verb, wish)
    await load()
  }
  useNotice(['virtual-branch'], () => void load(), id)
  useEvent('news', (news) => {
    if (news.gathering.node === id()) void load()
  })
  return { view, node, refusal, load, run }
}
