import { requestId } from '@/shared/live/ids'

/** The ids of commands, by their place and content. */
export type SentIds = Map<string, { id: string }>

/** One press of a button, which may send several commands. */
export interface Press {
  /** What the press before it sent. The same again is a repeat, so a step that went through is not done twice. */
  repeats?: SentIds
  sent: SentIds
  /** The form's fields as the person saw them, each as "label: value". */
  shown?: string[]
}

/** The presses whose work is still running, the latest first. */
export const presses: Press[] = []

/** The id for a command. Whoever sends it under another one writes that back. */
export function idOfPress(place: string, content: object): { id: string } {
  const key = JSON.stringify([place, content])
  const held = presses.map((it) => it.repeats?.get(key)).find(Boolean) ?? { id: requestId() }
  presses[0]?.sent.set(key, held)
  return held
}
