import { onUnmounted } from 'vue'

/** Files that are pasted, or dropped anywhere on the page: a drop that missed would make the browser leave the page. */
export function useHandedFiles(take: (files: File[]) => void) {
  function handed(event: ClipboardEvent | DragEvent) {
    const data = 'clipboardData' in event ? event.clipboardData : event.dataTransfer
    if (!data?.types.includes('Files') || event.defaultPrevented) return
    // A sheet has fields of its own.
    if (document.querySelector('dialog[open]')) return
    // Office programs put a picture of the copied cells beside their text.
    if (event.type === 'paste' && data.types.includes('text/html') && data.getData('text/plain').trim())
      return
    // Words beside a picture are pasted too, unless they are a file manager's name for it.
    const words = event.type === 'paste' && data.types.includes('text/plain') && data.getData('text/plain')
    if (!words || [...data.files].some((it) => words.includes(it.name))) event.preventDefault()
    if (event.type !== 'dragover' && data.files.length) take([...data.files])
  }

  for (const type of ['paste', 'dragover', 'drop'] as const) {
    document.addEventListener(type, handed)
    onUnmounted(() => document.removeEventListener(type, handed))
  }
}
