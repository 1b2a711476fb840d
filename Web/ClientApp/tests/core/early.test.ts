import { afterEach, describe, expect, it, vi } from 'vitest'
import { PAGE_FAULT, UNREACHABLE } from '@/shared/api/refusal'
import { carried } from '@/shared/i18n/carried'
import commonWords from '@/shared/i18n/common.zh'

describe('an app that did not start', () => {
  afterEach(() => {
    vi.unstubAllGlobals()
    delete carried['i18n/first.zh.ts']
    document.body.replaceChildren()
    history.replaceState(null, '', '/')
  })

  it('blames the network only while no script has failed', async () => {
    // Where the start page asks for nothing but who is signed in.
    history.replaceState(null, '', '/me')
    vi.stubGlobal('fetch', () => Promise.reject(new TypeError('offline')))
    const page = new EventTarget()
    vi.stubGlobal('addEventListener', page.addEventListener.bind(page))
    carried['i18n/first.zh.ts'] = commonWords
    document.body.innerHTML = '<div id="app"></div>'
    await import('@/early')
    const said = () => document.querySelector('[data-testid=app-stalled] p')?.textContent

    page.dispatchEvent(new Event('load'))
    expect(said()).toBe(UNREACHABLE.zh)

    page.dispatchEvent(new Event('error'))
    page.dispatchEvent(new Event('load'))
    expect(said()).toBe(PAGE_FAULT.zh)
  })
})
