import { onMounted, ref, shallowRef, watch, type Ref, type ShallowRef } from 'vue'
import { readNode } from '@/shared/api/gatherings'
import { refusalOf } from '@/shared/api/refusal'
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
  const view = shallowRef<VirtualView>()
  const node = shallowRef<NodeView>()
  const refusal = ref<Refusal>()
  let turn = 0

  async function load() {
    const mine = ++turn
    try {
      const read = await readVirtual(id())
      const page = read.mine.member ? await readNode(id()).catch(() => undefined) : undefined
      if (mine !== turn) return
      view.value = read
      node.value = page
      refusal.value = undefined
    } catch (error) {
      if (mine !== turn) return
      refusal.value = refusalOf(error)
      if (refusal.value.rule === 'request.not-found') view.value = node.value = undefined
    }
  }

  /** Carries a command; one that is refused throws, for the sheet that asked to show it. */
  async function run<V extends VirtualVerb>(verb: V, wish?: Wish<V>) {
    await act(id(), verb, wish)
    await load()
  }

  onMounted(load)
  watch(id, load)
  useNotice(['virtual-branch'], () => void load(), id)
  useEvent('news', (news) => {
    if (news.gathering.node === id()) void load()
  })
  return { view, node, refusal, load, run }
}
