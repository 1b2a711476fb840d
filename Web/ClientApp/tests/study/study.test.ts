import { flushPromises, mount, RouterLinkStub } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import { i18n, useLocale, useWords } from '@/shared/i18n'
import type { ReflectionView, StudyBrief } from '@/shared/api/schema'
import { get } from '@/shared/api/http'
import Loading from '@/shared/components/Loading.vue'
import Unreachable from '@/shared/shell/Unreachable.vue'
import { put, useStudy } from '@/shared/stores/study'
import { useLive } from '@/shared/stores/live'
import { OFFLINE_WEEK, useSession } from '@/shared/stores/session'
import Offline from '@/member/now/Offline.vue'
import { readSaved, useSaved } from '@/member/now/saved'
import { topicsFirst } from '@/member/now/topics'
import ColumnRow from '@/member/study/ColumnRow.vue'
import { ProseText } from '@/member/study/ProseText'
import { COLUMNS, columnsOf, isReminding } from '@/member/study/columns'
import { blocksOf, spokenOf } from '@/member/study/prose'
import { arrive, branches, merge, reread } from '@/member/study/useReflections'
import { difference } from '@/officer/study/difference'

beforeAll(async () => {
  await useWords(['study', 'dues'])
  await useLocale('zh')
})
beforeEach(() => setActivePinia(createPinia()))

const brief = (id: string, over: Partial<StudyBrief> = {}): StudyBrief => ({
  id,
  column: 'basics',
  title: id,
  lead: '',
  node: 'b-1',
  nodeName: '集团党委',
  level: 1,
  at: Date.parse('2026-12-15T07:30:00+08:00'),
  minutes: 3,
  version: 1,
  read: 0,
  place: 0,
  ...over,
})

describe('a text', () => {
  it('keeps the numbers that its author gave it, also where a list starts again', () => {
    const text = '# 一、怎么算\n（一）工资\n1. 税后\n2. 固定\n（二）奖金\n1. 不算'
    expect(mount(ProseText, { props: { text } }).text()).toBe(text.slice(2).replaceAll('\n', ''))
  })
  it('has headings, lists, quotes, tables and links, and nothing else', () => {
    const text =
      '# 标题\n- 一\n- **二**\n> 引\n| 基数 | 比例 |\n|---|---|\n| 3000 | 0.5% |\n见[原文](https://a.cn/x)。'
    expect(blocksOf(text).map((it) => it.kind)).toEqual(['title', 'list', 'quote', 'table', 'text'])
    const page = mount(ProseText, { props: { text } })
    expect(page.findAll('li')).toHaveLength(2)
    expect(page.findAll('td').map((it) => it.text())).toEqual(['3000', '0.5%'])
    expect(page.find('a').attributes('href')).toBe('/leave?to=https%3A%2F%2Fa.cn%2Fx')
  })
  it('keeps a place free for each picture, and shows none from outside', () => {
    const id = `p-${'a'.repeat(22)}`
    const page = mount(ProseText, { props: { text: `![合影](${id} 400x200)\n![外](https://a.cn/x.png)` } })
    expect(page.findAll('img').map((it) => it.attributes())).toMatchObject([
      { src: `/api/media/${id}`, alt: '合影', width: '400', height: '200' },
    ])
  })
  it('shows footnotes, and does not read their marks aloud', () => {
    const text = '按月[^1]交\n[^1]: 规定'
    expect(
      mount(ProseText, { props: { text } })
        .findAll('sup, .footnote')
        .map((it) => it.text()),
    ).toEqual(['[1]', '[1] 规定'])
    expect(spokenOf(text)[0]).toBe('按月交')
  })
  it('never becomes markup', () => {
    const text = '<img src=x onerror=alert(1)>\n[点我](javascript:alert(1))'
    const page = mount(ProseText, { props: { text } })
    expect(page.find('img, a').exists()).toBe(false)
    expect(page.text()).toContain('<img src=x')
  })
  it('is read aloud without its marks', () => {
    expect(spokenOf('# 题\n- **一**\n| 甲 | 乙 |\n|---|---|\n| 1 | 2 |')).toEqual([
      '题',
      '一',
      '甲，乙',
      '1，2',
    ])
  })
})

describe('a week', () => {
  it('has the newest day first, within a day the higher level, and each item once', () => {
    const day = 86_400_000
    const at = brief('x').at
    const later = brief('branch', { level: 3, at: at + day + 60_000 })
    const items = [brief('centre', { at: at + day }), brief('old', { read: 1 })]
    expect(put(items, later).map((it) => it.id)).toEqual(['centre', 'branch', 'old'])
    const again = put(items, brief('old', { version: 2 }))
    expect(again.map((it) => [it.id, it.version, it.read])).toEqual([
      ['centre', 1, 0],
      ['old', 2, 1],
    ])
  })
  it('has seven columns with fixed names in a fixed order', () => {
    const names = COLUMNS.map((column) =>
      mount(ColumnRow, {
        props: { column, items: [] },
        global: { plugins: [i18n], stubs: { RouterLink: RouterLinkStub } },
      })
        .find('p')
        .text(),
    )
    expect(names.join(' · ')).toBe(
      '时政要点 · 重要理论文章 · 社会热点话题 · 党建基本常识 · 党史和历史故事 · 讨论区 · 专业常识链接',
    )
  })
})

describe('Today', () => {
  function withCopy() {
    const week = {
      monday: '2026-12-14',
      items: [brief('kept')],
      urgent: [],
      corrected: [],
      pick: brief('old', { at: 0, read: 1 }),
      replies: [{ item: 'kept', title: 'kept', name: '王一', text: '同感' }],
    }
    localStorage.setItem(OFFLINE_WEEK, JSON.stringify({ member: 'm-1', at: 1, week }))
    onTestFinished(() => localStorage.clear())
    const { connection } = useLive()
    const [on, onUp] = [vi.spyOn(connection, 'on'), vi.spyOn(connection, 'onUp')]
    const study = useStudy()
    const push = on.mock.calls.find(([event]) => event === 'study')![1] as (news: unknown) => void
    return { study, push, connect: onUp.mock.calls[0]![0] }
  }
  it('shows the last page offline, in order, and forgets it on signing out', () => {
    withCopy()
    const session = useSession()
    session.$patch({ me: { member: 'm-1', offices: [] } })
    useSaved('transfers', () => [{ what: '转往二支部' }])
    useSaved('later', () => [{ what: '志愿活动' }])
    useSaved('sessions', () => [{ what: '支部大会' }])
    const page = mount(Offline, { global: { plugins: [i18n], stubs: { RouterLink: RouterLinkStub } } })
    expect(page.text()).toMatch(
      /连接已断开.*支部大会.*同感.*转往二支部.*志愿活动.*今日一读old.*今天就到这里/s,
    )
    session.ended()
    expect(readSaved()).toEqual({})
  })
  it('shows unpaid dues once offline, with their time', async () => {
    withCopy()
    useSession().$patch({ me: { member: 'm-1', offices: [] } })
    useSaved('dues', () => ({ state: 'due', unpaid: true, at: 0 }))
    const router = createRouter({
      history: createMemoryHistory(),
      routes: [{ path: '/', component: Unreachable }],
    })
    const page = mount(Unreachable, {
      global: { plugins: [i18n, router], stubs: { RouterLink: RouterLinkStub } },
    })
    await vi.dynamicImportSettled()
    await flushPromises()
    expect(page.text().match(/党费/g)).toHaveLength(1)
    expect(page.text()).toMatch(/党费.*08:00.*今日一读/s)
  })
  it('drops a withdrawn item and its replies from the offline copy', () => {
    withCopy().push({ kind: 'gone', id: 'kept' })
    expect(localStorage.getItem(OFFLINE_WEEK)).not.toContain('kept')
  })
  it('keeps no unchecked copy once the device has connected', () => {
    withCopy().connect()
    expect(localStorage.getItem(OFFLINE_WEEK)).not.toContain('kept')
  })
  it('corrects an older pick without moving it into this week', () => {
    const { study, push } = withCopy()
    study.recall()
    push({ kind: 'changed', id: 'old', item: brief('old', { at: 0, version: 2 }) })
    expect(study.week).toMatchObject({
      items: [{ id: 'kept' }],
      pick: { version: 2 },
      corrected: [{ id: 'old' }],
    })
  })
  it("puts activities on the member's topics first", () => {
    const planned = ['例会', '夜班安全', '读书'].map((topic) => ({ topic }))
    expect(topicsFirst(planned, ['安全']).map((it) => it.topic)).toEqual(['夜班安全', '例会', '读书'])
  })
  it('shows the reading reminder for an hour from the chosen time', () => {
    expect([9, 10, 3_600_010].map((now) => isReminding({ remindAt: 10 }, now))).toEqual([false, true, false])
    expect(isReminding({}, 10)).toBe(false)
  })
  it("has all seven columns, with the member's topics first", () => {
    const items = ['pick', 'other', 'mine'].map((id) => brief(id))
    const columns = columnsOf({ items, pick: items[0], onTopic: ['mine'] })
    expect(columns.map((it) => it.items.map(({ id }) => id).join())).toEqual([
      '',
      '',
      '',
      'mine,pick,other',
      '',
      '',
      '',
    ])
  })
  it('says after 5 s that the network is slow, and asks again on a tap', async () => {
    vi.useFakeTimers()
    const answers = [
      new Promise(() => {}),
      { ok: true, headers: new Headers(), text: async () => '{"number":7}' },
    ]
    vi.stubGlobal('fetch', (path: string) =>
      path === '/api/study' ? answers.shift() : new Promise(() => {}),
    )
    onTestFinished(() => void vi.useRealTimers().unstubAllGlobals())
    const week = get('/api/study')
    const page = mount(Loading, { global: { plugins: [i18n] } })
    await vi.advanceTimersByTimeAsync(4_999)
    expect(page.find('button').exists()).toBe(false)
    await vi.advanceTimersByTimeAsync(1)
    expect(page.find('button').text()).toBe('还没载入，重试')
    await page.find('button').trigger('click')
    expect((await week).number).toBe(7)
  })
})

describe('two editors', () => {
  it('see what differs line by line', () => {
    expect(difference('一\n二\n三', '一\n二改\n三\n四')).toEqual([
      { text: '一' },
      { text: '二', side: 'mine' },
      { text: '二改', side: 'theirs' },
      { text: '三' },
      { text: '四', side: 'theirs' },
    ])
  })
})

describe('a thread', () => {
  const one = (seq: number, to?: number, root = to ?? seq, answers?: number): ReflectionView => ({
    seq,
    to,
    root,
    by: 'm-1',
    name: '王一',
    at: 0,
    text: `${seq}`,
    answers,
  })
  const read = (items: ReflectionView[]) =>
    branches(items).map(({ top, answers, left }) => [
      top.seq,
      answers.map(({ it, depth }) => `${it.seq}@${depth}`).join(' '),
      left,
    ])
  it('has the newest at the top, and answers below what they answer', () => {
    expect(read([one(1, undefined, 1, 3), one(2, 1), one(3), one(4, 2, 1), one(5, 1)])).toEqual([
      [3, '', 0],
      [1, '2@1 4@2 5@1', 0],
    ])
  })
  it('counts an answer once that is read about before it is pushed', () => {
    const known = [one(1, undefined, 1, 1), one(2, 1)]
    const after = reread(known, [one(1, undefined, 1, 2), one(2, 1)])
    expect(read(arrive(after, [one(3, 1)]))).toEqual([[1, '2@1 3@1', 0]])
  })
  it('knows how many answers have not been read, also when new ones come', () => {
    const known = [one(1, undefined, 1, 7), one(2, 1)]
    expect(read(known)).toEqual([[1, '2@1', 6]])
    expect(read(arrive(known, [one(9, 1)]))).toEqual([[1, '2@1 9@1', 6]])
    expect(read(merge(known, [one(3, 1), one(4, 1)]))).toEqual([[1, '2@1 3@1 4@1', 4]])
    expect(read(arrive(known, [{ ...one(2, 1), text: undefined, gone: 'takenBack' }]))).toEqual([
      [1, '2@1', 6],
    ])
  })
})
