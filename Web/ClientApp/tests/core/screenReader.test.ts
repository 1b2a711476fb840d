import { flushPromises, mount, RouterLinkStub } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { h, ref, type Component } from 'vue'
import { createMemoryHistory, createRouter } from 'vue-router'
import Loading from '@/shared/components/Loading.vue'
import { i18n, useLocale, useWords } from '@/shared/i18n'
import App from '@/shared/shell/App.vue'
import { useLive } from '@/shared/stores/live'
import { useSession } from '@/shared/stores/session'
import { useStudy } from '@/shared/stores/study'
import Item from '@/member/study/Item.vue'
import ColumnRow from '@/member/study/ColumnRow.vue'
import TodayStudy from '@/member/study/TodayStudy.vue'
import { eventually } from '../eventually'

beforeAll(async () => {
  await useWords(['study', 'lessons'])
  await useLocale('zh')
})
beforeEach(() => setActivePinia(createPinia()))

const item = {
  id: 's-1',
  column: 'basics',
  title: '预备期',
  at: 0,
  minutes: 3,
  version: 1,
  read: 0,
  place: 0,
}
const focused = () => document.activeElement!

async function show(page: Component, props = {}, routes: Record<string, Component> = {}) {
  const router = createRouter({
    history: createMemoryHistory(),
    routes: Object.entries({ '/': () => h('h1', '今天'), ...routes }).map(([path, render]) => ({
      path,
      component: { render },
      meta: { open: true, bare: true },
    })),
  })
  await router.push('/')
  const shown = mount(page, {
    props,
    attachTo: document.body,
    global: { plugins: [i18n, router], stubs: { RouterLink: RouterLinkStub } },
  })
  onTestFinished(() => shown.unmount())
  await flushPromises()
  return { shown, router }
}

describe('a screen reader', () => {
  it("is taken to a new page's heading once it has loaded, unless the member is already typing", async () => {
    useSession().state = 'out'
    const loaded = ref(false)
    const page = () => h('div', [loaded.value && h('h1', '学习'), h('input')])
    const { shown, router } = await show(App, {}, { '/study': page, '/search': page })

    await router.push('/study')
    await flushPromises()
    loaded.value = true
    await eventually(() => expect(focused()).toBe(shown.get('h1').element))
    await flushPromises()
    expect(shown.get('[aria-live]').text()).toBe('学习')

    loaded.value = false
    await router.push('/search')
    await flushPromises()
    shown.get('input').element.focus()
    loaded.value = true
    await flushPromises()
    expect(focused().tagName).toBe('INPUT')

    expect(shown.get('[aria-live]').text()).toBe('')
    router.go(-2)
    await eventually(() => expect(shown.get('[aria-live]').text()).toBe('今天'))
  })

  it('is told of loading only after a second', async () => {
    vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    const page = mount(Loading, { global: { plugins: [i18n] } })
    expect(page.text()).toBe('')
    await vi.advanceTimersByTimeAsync(1_000)
    expect(page.text()).toBe('正在载入')
  })

  it('hears where each link to an item leads', async () => {
    useStudy().week = { items: [item], pick: item, corrected: [], interests: [] } as never
    const { shown } = await show(TodayStudy)

    expect(shown.findAll('h2').map((it) => it.text())).toEqual(['预备期'])
    const about = (id: string) =>
      document.getElementById(shown.get(`[data-testid=${id}] a`).attributes('aria-describedby')!)?.textContent
    expect(about('study-feature')).toBe('预备期')
  })

  it('hears which column an item belongs to', async () => {
    const { shown: column } = await show(ColumnRow, { column: 'basics', items: [item] })
    expect(document.getElementById(column.get('a').attributes('aria-describedby')!)?.textContent).toBe(
      '党建基本常识',
    )
  })

  it('finds one title on an item, lands on the reply it came for, and hears that a 心得 was published', async () => {
    const reflection = { seq: 3, root: 3, by: 'm-2', name: '王一', at: 0, text: '记录本上写清楚' }
    const answers: Record<string, unknown> = {
      's-1': { item, text: { version: 1, minutes: 3, body: '一年' } },
      reflections: { items: [reflection], own: [] },
    }
    vi.stubGlobal('fetch', async (path: string) => {
      const answer = answers[path.split('?')[0]!.split('/').at(-1)!]
      return answer ? Response.json(answer) : new Promise(() => {})
    })
    onTestFinished(() => void vi.unstubAllGlobals())
    vi.spyOn(useLive().connection, 'invoke').mockResolvedValue({ ok: true, seq: 4, worth: 'short' })
    const { shown } = await show(Item, { id: 's-1', at: '3' })

    await eventually(() => expect(focused().id).toBe('r-3'))
    expect(shown.findAll('h1').map((it) => it.text())).toEqual(['预备期'])
    const name = focused().getAttribute('aria-labelledby')!.split(' ')
    expect(name.map((id) => document.getElementById(id)?.textContent).join()).toMatch(/王一.*记录本上写清楚/)

    await shown.get('[data-testid=reflection-answer]').trigger('click')
    expect(focused().tagName).toBe('TEXTAREA')
    await shown.get('#r-3 textarea').setValue('好')
    await shown.get('#r-3 form').trigger('submit')
    await eventually(() => expect(focused().id).toBe('r-3'))
    expect(shown.get('[data-testid=reflection-posted]').text()).toMatch(/^已发布。\s*没有积分/)
  })
})
