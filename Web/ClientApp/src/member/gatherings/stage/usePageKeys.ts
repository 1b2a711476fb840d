import { onUnmounted } from 'vue'

const SIDEWAYS: Record<string, number> = { ArrowLeft: -1, ArrowRight: 1 }
/** What presenter remotes send. For everybody else these keys scroll. */
const REMOTE: Record<string, number> = { PageUp: -1, PageDown: 1, ArrowUp: -1, ArrowDown: 1 }

function usesArrows(target: EventTarget | null): boolean {
  if (target instanceof HTMLTextAreaElement) return target.value !== ''
  return target instanceof Element && target.matches('input, select, audio, video')
}

/** A choice that was clicked would keep the focus, and the next arrow would change it instead of the page. */
function letGoOfChoice(): void {
  setTimeout(() => document.querySelector<HTMLElement>('[type=radio]:focus, [type=checkbox]:focus')?.blur())
}

/** Turns pages by key, wherever the focus is, unless a field or a sheet needs that key. */
export function usePageKeys(step: (by: number) => void, presents: () => boolean): void {
  function pressed(event: KeyboardEvent) {
    const by = SIDEWAYS[event.key] ?? (presents() ? REMOTE[event.key] : undefined)
    if (!by || event.altKey || event.ctrlKey || event.metaKey || event.isComposing) return
    if (event.key.startsWith('Arrow') && usesArrows(event.target)) return
    if (document.querySelector('dialog[open]:not([data-stage])')) return
    event.preventDefault()
    step(by)
  }
  document.addEventListener('keydown', pressed)
  document.addEventListener('pointerup', letGoOfChoice)
  onUnmounted(() => document.removeEventListener('pointerup', letGoOfChoice))
  onUnmounted(() => document.removeEventListener('keydown', pressed))
}
