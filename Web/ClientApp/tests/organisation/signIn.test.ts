import { mount } from '@vue/test-utils'
import { createPinia } from 'pinia'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import SignIn from '@/public/organisation/sign-in/SignIn.vue'
import { i18n } from '@/shared/i18n'

describe('the sign-in page', () => {
  const STATUS: Record<string, number> = {
    'hub.busy': 503,
    'hub.unavailable': 503,
    'sign-in.wrong': 401,
    'sign-in.second-step': 401,
  }
  let answers: string[]
  let sent: string[]

  async function open() {
    const router = createRouter({
      history: createMemoryHistory(),
      routes: [{ path: '/:any(.*)', component: {} }],
    })
    await router.push('/sign-in')
    const page = mount(SignIn, { global: { plugins: [router, i18n, createPinia()] } })
    async function submit(seconds: number) {
      await page.get('#password').setValue('secret')
      await page.get('form').trigger('submit')
      await vi.advanceTimersByTimeAsync(seconds * 1_000)
    }
    return { page, router, submit }
  }

  beforeEach(() => {
    sent = []
    vi.useFakeTimers()
    vi.stubGlobal('fetch', async (path: string, request: RequestInit) => {
      if (path !== '/api/sign-in') return Response.json([])
      const rule = answers[sent.length] ?? answers.at(-1)!
      sent.push(JSON.parse(request.body as string).password)
      const [status, text] = [STATUS[rule] ?? 429, JSON.stringify({ rule, zh: 'REFUSED', en: 'REFUSED' })]
      return {
        status,
        headers: new Headers(status === 401 ? {} : { 'Retry-After': '2' }),
        text: async () => text,
      }
    })
  })
  afterEach(() => {
    vi.useRealTimers()
    vi.unstubAllGlobals()
  })

  it.each(['hub.busy', 'request.too-many', 'sign-in.too-many'])(
    'asks again after %s and shows no error',
    async (rule) => {
      answers = [...Array<string>(9).fill(rule), 'sign-in.second-step']
      const { page, router, submit } = await open()
      await submit(1)
      expect(sent).toHaveLength(1)
      expect(page.get('[data-testid=sign-in-submit]').attributes('aria-busy')).toBe('true')
      await vi.advanceTimersByTimeAsync(60_000)
      expect(sent).toEqual(Array(10).fill('secret'))
      expect(page.text()).not.toContain('REFUSED')
      expect(router.currentRoute.value.path).toBe('/second-step')
    },
  )

  it.each([
    ['sign-in.wrong', 1],
    ['hub.unavailable', 1],
    ['request.too-many', 21],
  ])('shows %s after %i requests', async (rule, requests) => {
    answers = [rule]
    const { page, submit } = await open()
    await submit(120)
    expect(sent).toHaveLength(requests)
    expect(page.text()).toContain('REFUSED')
  })

  it('tells somebody who keeps guessing to wait, and does not guess for them', async () => {
    answers = [...Array<string>(5).fill('sign-in.wrong'), 'sign-in.too-many']
    const { page, submit } = await open()
    for (let nth = 0; nth < 6; nth++) await submit(10)
    expect(sent).toHaveLength(6)
    expect(page.text()).toContain('REFUSED')
  })

  it('stops asking once it is left', async () => {
    answers = ['sign-in.too-many']
    const { page, submit } = await open()
    await submit(1)
    page.unmount()
    await vi.advanceTimersByTimeAsync(60_000)
    expect(sent).toHaveLength(1)
  })
})
