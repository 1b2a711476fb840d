import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { guardPresses } from '@/shared/components/press'

let page: HTMLElement

beforeEach(() => {
  page = document.createElement('div')
  page.innerHTML = '<button>pressed</button><button>other</button>'
  // Test files share the window, so the guard listens to this page alone.
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page))
  guardPresses()
})
afterEach(() => vi.unstubAllGlobals())

const usual = { moved: 80, slipped: 2, height: 44, detail: 1 }

it.each([
  ['pressed', 'the page moved under the finger', usual],
  ['other', 'nothing moved', { ...usual, moved: 0 }],
  ['other', 'the finger moved too', { ...usual, slipped: 40 }],
  ['other', 'the pressed one is gone', { ...usual, height: 0 }],
  ['other', 'it comes from the keyboard', { ...usual, detail: 0 }],
])('gives a click to the %s button when %s', (expected, _, { moved, slipped, height, detail }) => {
  const [pressed, other] = page.children
  const clicked: string[] = []
  page.addEventListener('click', (event) => clicked.push((event.target as Element).textContent))

  pressed!.dispatchEvent(new PointerEvent('pointerdown'))
  pressed!.getBoundingClientRect = () => new DOMRect(0, moved)
  Object.defineProperty(pressed, 'offsetHeight', { value: height })
  other!.dispatchEvent(new MouseEvent('click', { bubbles: true, clientY: slipped, detail }))

  expect(clicked).toEqual([expected])
})
