import { ref, shallowRef, type Ref, type ShallowRef } from 'vue'
import { refusalOf } from '@/shared/api/refusal'
import type { TableChoices } from '@/shared/api/schema'
import type { Refusal } from '@/shared/api/wire'

type OfRosters = 'under' | 'category' | 'withFormer'
/** What somebody has decided in the preview. */
export type Choices = Required<Omit<TableChoices, OfRosters>> & Pick<TableChoices, OfRosters>

export interface Table<Checked> {
  file: ShallowRef<File | undefined>
  choices: ShallowRef<Choices>
  /** What the hub said of the file with these choices. */
  checked: ShallowRef<Checked | undefined>
  busy: Ref<boolean>
  refusal: Ref<Refusal | undefined>
  /** Begins again, with another file or with none. */
  take: (file?: File) => Promise<void>
  choose: (choices: Choices) => Promise<void>
  /** The file with the choices, as an import takes it. */
  body: () => FormData
  /** Resolves once the latest check has been answered. */
  settled: () => Promise<void>
}

const none = (): Choices => ({
  columns: [],
  sheets: [],
  cells: [],
  lines: [],
  samePeople: [],
  taken: [],
  shares: [],
  values: {},
})

/** A file on its way into the hub. The hub keeps nothing, so each choice sends it again, one check after the other. */
export function useTable<Checked>(check: (body: FormData) => Promise<Checked>): Table<Checked> {
  const file = shallowRef<File>()
  const choices = shallowRef(none())
  const checked = shallowRef<Checked>()
  const busy = ref(false)
  const refusal = ref<Refusal>()
  let latest = 0
  let running = Promise.resolve()

  function body(): FormData {
    const form = new FormData()
    form.set('choices', JSON.stringify(choices.value))
    form.set('file', file.value!)
    return form
  }

  async function run(turn: number): Promise<void> {
    if (turn !== latest) return
    try {
      const answer = file.value && (await check(body()))
      if (turn === latest) checked.value = answer
    } catch (error) {
      if (turn === latest) refusal.value = refusalOf(error)
    } finally {
      if (turn === latest) busy.value = false
    }
  }

  function choose(next: Choices): Promise<void> {
    const turn = ++latest
    choices.value = next
    refusal.value = undefined
    busy.value = !!file.value
    return (running = running.then(() => run(turn)))
  }

  async function take(next?: File): Promise<void> {
    // A copy: the browser refuses to send a file that was saved again after it was chosen.
    const bytes = await next?.arrayBuffer().catch(() => undefined)
    file.value = next && bytes ? new File([bytes], next.name) : next
    checked.value = undefined
    await choose({ ...none(), under: choices.value.under })
  }

  return { file, choices, checked, busy, refusal, take, choose, body, settled: () => running }
}
