import { shallowRef } from 'vue'
import { get } from '@/shared/api/http'
import type { Definition } from '@/shared/api/schema'

const definitions = shallowRef<Definition[]>([])
let asked: Promise<unknown> | undefined

/** The catalogue of figures. It changes only with the program, so it is read once. */
export function useDefinitions() {
  asked ??= get('/api/definitions').then(
    (all) => (definitions.value = all),
    () => (asked = undefined),
  )
  return { definitions, definitionOf: (id: string) => definitions.value.find((it) => it.id === id) }
}
