/** Only old browsers load this, before the app. The build puts core-js ahead of it (`scripts/floor/plugin.ts`). */
import { fillDialog } from './dialog'
import { fillGaps, forgetGaps } from './gaps'
import type { Hints } from './hints'
import { setMarks } from './marks'
import { select } from './select'
import { keepRatios, measureContainers, measureWindow } from './sizes'

declare const __HINTS__: Hints
const hints = __HINTS__
/** All styles of the client, rewritten for the floor. */
const styles = document.querySelector<HTMLLinkElement>('link[href*="/old-"]')!
// No browser can be asked about gaps in flex boxes, but none got `inset` before them.
const hasGaps = CSS.supports('inset', '0')
const hasRatios = CSS.supports('aspect-ratio', '1')

Element.prototype.replaceChildren ??= function (this: Element, ...children) {
  this.textContent = ''
  this.append(...children)
}
fillDialog()

const changes = new MutationObserver((records) => {
  for (const it of records) if (!hasGaps && it.attributeName === 'class') forgetGaps(it.target as Element)
  restyleSoon()
})
let frame = 0

function restyleSoon(): void {
  frame ||= requestAnimationFrame(restyle)
}

function restyle(): void {
  frame = 0
  if (!styles.sheet) return
  for (const it of select('link[rel=stylesheet]:not([media]), style:not([media])'))
    if (it !== styles) it.setAttribute('media', 'not all')
  setMarks(hints.marks)
  if (!hasGaps) fillGaps(hints.gaps, styles.sheet)
  measureWindow()
  measureContainers(hints.containers)
  if (!hasRatios) keepRatios(hints.ratios)
  // What was changed here calls for no further round.
  changes.takeRecords()
}

changes.observe(document, { subtree: true, childList: true, attributes: true })
for (const event of ['resize', 'change', 'focusin', 'focusout']) addEventListener(event, restyleSoon, true)
addEventListener('beforeprint', restyle)
