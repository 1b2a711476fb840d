import { disableAutoUnmount, enableAutoUnmount, mount, RouterLinkStub } from '@vue/test-utils'
import { createPinia } from 'pinia'
import { afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import type { DeskName, WorkItemView } from '@/shared/api/schema'
import '@/officer'
import { i18n, useLocale, useWords } from '@/shared/i18n'
import Matter from '@/officer/org/Matter.vue'
import Org from '@/officer/org/Org.vue'
import { useDesk } from '@/shared/stores/desk'
import { serverNow } from '@/shared/live/clock'
import { loadSitemap } from '@/shared/shell/sitemap'
import { useSession } from '@/shared/stores/session'
import { eventually } from '../eventually'

const DAY = 86_400_000
const row = (matter: Partial<WorkItemView>) =>
  mount(Matter, {
    props: {
      matter: {
        kind: 'transfer',
        node: 'b-1',
        theirs: false,
        count: 1,
        own: 1,
        late: 0,
        id: 't-1',
        title: '傅梓超',
        ...matter,
      },
      first: true,
    },
    global: { plugins: [i18n, createPinia()], stubs: { RouterLink: RouterLinkStub } },
  })
const leadsTo = (matter: Partial<WorkItemView>) => row(matter).findComponent(RouterLinkStub).props('to')

disableAutoUnmount()
enableAutoUnmount(afterEach)
beforeAll(async () => {
  await useLocale('zh')
  await useWords(['org'])
})

describe('what waits for an officer', () => {
  it('leads to the one matter, or to the list of several', () => {
    expect(leadsTo({})).toBe('/transfer/t-1')
    expect(leadsTo({ count: 2 })).toBe('/org/transfers')
  })
  it('leads to the most urgent one where there is no list', () => {
    expect(leadsTo({ kind: 'minutes', count: 3, id: 'g-1' })).toBe('/minutes/g-1?sign')
  })
  it('says how long it waits, and past the limit by how much', () => {
    const late = row({ since: Date.now() - 5 * DAY, due: Date.now() - 2 * DAY })
    expect(late.classes()).toContain('late')
    expect(late.text()).toContain('已逾期 2 天')
    expect(late.text()).toContain('傅梓超')
  })
  it('does not pretend to have counted more than a page', () => {
    expect(row({ kind: 'correction', count: 200 }).text()).toContain('99+')
  })
})

describe('the desk', () => {
  const KINDS = ['transfer', 'minutes', 'form', 'result', 'card'] as const
  const linesOf = (node: string) =>
    KINDS.map((kind) => ({
      kind,
      node,
      count: 3,
      own: 3,
      late: kind === 'form' ? 3 : 0,
      id: 'x',
      theirs: false,
    }))
  function open(matters: WorkItemView[], nodes: string[], names: DeskName[] = []) {
    const fetch = vi.fn(async (path: string) =>
      path === '/api/desk/names' ? Response.json(names) : new Promise<never>(() => undefined),
    )
    vi.stubGlobal('fetch', fetch)
    const pinia = createPinia()
    useSession(pinia).me = {
      nodePath: [],
      offices: nodes.map((node) => ({ node, role: 'secretary', kind: 'branch', nodeName: `支部${node}` })),
    } as never
    const desk = useDesk(pinia)
    desk.matters = matters
    const stubs = { RouterLink: RouterLinkStub, Next: true }
    return { desk, fetch, page: mount(Org, { global: { plugins: [i18n, pinia], stubs } }) }
  }

  it('shows seven lines by post, each with one button, and the rest behind 更多', async () => {
    const { page } = open([...linesOf('b-2'), ...linesOf('b-1')], ['b-1', 'b-2'])
    const posts = () =>
      page.findAll('[data-testid=org-post]').map((it) => [it.find('h2').text(), it.findAll('li').length])
    expect(posts()).toEqual([
      ['支部b-2', 5],
      ['支部b-1', 2],
    ])
    expect(page.findAll('li').map((it) => it.findAll('a, button').length)).toEqual(Array(7).fill(1))
    await page.find('[data-testid=org-more]').trigger('click')
    expect(posts()).toEqual([
      ['支部b-2', 5],
      ['支部b-1', 5],
    ])
  })
  it('names the person and the matter, with one look however often the lines are read', async () => {
    const line = { node: 'b-1', count: 1, own: 1, late: 0, theirs: false, named: true }
    const lines: WorkItemView[] = [
      { ...line, kind: 'unseen', id: 'm-1' },
      { ...line, kind: 'development', id: 'm-2', variant: 'probationOver', count: 3 },
    ]
    const { page, desk, fetch } = open(
      lines,
      ['b-1'],
      [
        { kind: 'unseen', node: 'b-1', id: 'm-1', name: '周海燕' },
        { kind: 'development', node: 'b-1', id: 'm-2', name: '贾伟平' },
      ],
    )
    await eventually(() => expect(page.text()).toContain('周海燕长期没有参加组织生活'))
    expect(page.text()).toContain('贾伟平预备期已满，请讨论转正，另有 2 件')
    desk.matters = lines.map((it) => ({ ...it }))
    await page.vm.$nextTick()
    expect(fetch.mock.calls.filter(([path]) => path === '/api/desk/names')).toHaveLength(1)
  })
  it('filters its lines by the place that they belong to', async () => {
    await loadSitemap(true)
    const { page } = open(linesOf('b-1').slice(0, 2), ['b-1'])
    expect(page.findAll('.choice').map((it) => it.text())).toEqual(['全部', '会议', '党员'])
    await page.find('[data-testid=org-only-members]').setValue()
    expect(page.findAll('li').map((it) => it.attributes('data-testid'))).toEqual(['matter-transfer'])
  })
  it('counts only the reader’s own in its heading, and still shows the rest', () => {
    const mixed = { ...linesOf('b-1')[0]!, own: 2 }
    const missed = { ...mixed, kind: 'dutyMissed' as const, count: 92, own: 0, theirs: true }
    expect(open([mixed, missed], ['b-1']).page.find('h1').text()).toBe('有 2 件事等你')
    const { page } = open([missed], ['b-1'])
    expect(page.find('h1').text()).toBe('待办')
    expect(page.text()).toContain('92 项任务未完成')
  })
  it('reads itself again as a deadline passes, and only then', async () => {
    vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    const { desk } = open([{ ...linesOf('b-1')[0]!, due: serverNow() + 5_500 }], ['b-1'])
    const load = vi.spyOn(desk, 'load')
    await vi.advanceTimersByTimeAsync(5_000)
    expect(load).not.toHaveBeenCalled()
    await vi.advanceTimersByTimeAsync(1_000)
    expect(load).toHaveBeenCalledOnce()
    await vi.advanceTimersByTimeAsync(30_000)
    expect(load).toHaveBeenCalledOnce()
  })
  it('counts for the badge what is the officer’s own to do', () => {
    const lines = linesOf('b-1').slice(0, 3)
    const owned = lines.map((it, nth) => ({ ...it, count: 5, own: [3, 0, 1][nth]! }))
    expect(open(owned, ['b-1']).desk.waiting).toBe(4)
  })
  it('counts nothing down for a line without a date', () => {
    expect(row({}).find('.age b').text()).toBe('—')
  })
  it('is never ochre for what is somebody else’s to do', () => {
    expect(row({ due: Date.now() - DAY, theirs: true }).classes()).not.toContain('late')
  })
  it('says that there is nothing to do, and shows the next gathering', () => {
    const { page } = open([], ['b-1'])
    expect(page.text()).toContain('今天没有要办的事')
    expect(page.find('next-stub').exists()).toBe(true)
  })
})
