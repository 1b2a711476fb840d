import { onScopeDispose, ref, type Ref } from 'vue'

export interface OpenForm {
  /** Something was typed that the hub does not have. */
  hasText: () => boolean
  /** That text is nowhere but on the screen. */
  wouldLoseText: () => boolean
  /** The last press may or may not have been stored. */
  isInDoubt?: () => boolean
  element?: Ref<HTMLElement | undefined>
}

export const openForms = new Set<OpenForm>()
/** Texts that their page keeps on the device by itself. */
export const keptTexts = new Set<Ref<string>>()
/** The session expired while a form had unsent text. The page waits out of sight for the same person. */
export const isHeld = ref(false)

export function useOpenForm(form: OpenForm): void {
  openForms.add(form)
  onScopeDispose(() => openForms.delete(form))
}

export const hasUnsentText = (): boolean => [...openForms].some((it) => it.hasText())
export const wouldLoseText = (): boolean => [...openForms].some((it) => it.wouldLoseText())

/** Has the browser ask before reloading or closing the page loses text. */
export function guardUnloading(): void {
  addEventListener('beforeunload', (event) => {
    if (!wouldLoseText()) return
    event.preventDefault()
    event.returnValue = true
  })
}

/** For another person. Only a new start is sure to forget all that the last one saw and typed. */
export function startAnew(): void {
  openForms.clear()
  location.reload()
}
