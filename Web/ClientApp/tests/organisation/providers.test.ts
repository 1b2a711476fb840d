import { flushPromises, mount } from '@vue/test-utils'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import Providers from '@/public/organisation/sign-in/Providers.vue'
import { i18n } from '@/shared/i18n'

describe("the company's sign-ins", () => {
  const oidc = { provider: 'oidc', title: '公司账号', entrance: '/api/sign-in/oidc', isOwnApp: false }
  const connected: object[] = []
  const leave = vi.fn()
  async function open(page = '/') {
    const router = createRouter({ history: createMemoryHistory(), routes: [{ path: '/', component: {} }] })
    await router.push(page)
    const shown = mount(Providers, { props: { to: '/points' }, global: { plugins: [router, i18n] } })
    await flushPromises()
    return shown.findAll('a')
  }
  beforeEach(() => {
    connected.length = 0
    sessionStorage.clear()
    leave.mockClear()
    vi.spyOn(location, 'replace').mockImplementation(leave)
    vi.stubGlobal('fetch', async () => Response.json(connected))
  })
  afterEach(() => {
    vi.restoreAllMocks()
    vi.unstubAllGlobals()
  })

  it('have a button only where they are connected', async () => {
    expect(await open()).toHaveLength(0)
    connected.push(oidc)
    expect(await open()).toHaveLength(1)
    expect(leave).not.toHaveBeenCalled()
  })

  it("start by themselves in the employer's app, once, and not after a failure", async () => {
    connected.push({ ...oidc, isOwnApp: true })
    await open('/?failed=Oidc')
    expect(leave).not.toHaveBeenCalled()
    await open()
    await open()
    expect(leave.mock.calls).toEqual([['/api/sign-in/oidc?scan=true&to=%2Fpoints']])
  })
})
