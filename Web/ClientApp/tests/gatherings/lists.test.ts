import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import type { NodeView, PointsPush, RosterLine } from '@/shared/api/wire'
import { matches, merge } from '@/officer/gatherings/console/useRoster'
import { ListWindow, MAX_ROWS, STEP_ROWS } from '@/member/gatherings/room/listWindow'
import { kept } from '@/member/gatherings/room/useScroll'
import { place } from '@/shared/stores/now'
import { usePoints } from '@/shared/stores/points'
import { brief } from '../server'

describe('ListWindow', () => {
  it('never draws more than its bound, whatever arrives', () => {
    const list = new ListWindow(0)
    for (let length = 1; length <= 5_000; length++) {
      list.grown(length, 0, length % 700 < 350)
      expect(list.to - list.from).toBeLessThanOrEqual(MAX_ROWS)
    }
  })
  it('follows the end only for those who read the end', () => {
    const list = new ListWindow(50)
    list.grown(60, 0, true)
    expect(list.atEnd).toBe(true)
    list.grown(900, 0, false)
    expect([list.from, list.to]).toEqual([0, 60])
    list.toEnd()
    expect(list.atEnd).toBe(true)
  })
  it('stays on the same rows when older ones are put in front', () => {
    const list = new ListWindow(50)
    list.grown(250, 200, false)
    expect([list.from, list.to]).toEqual([200, 250])
    expect(list.up()).toBe(true)
    expect([list.from, list.to]).toEqual([200 - STEP_ROWS, 250])
    while (list.up()) expect(list.to - list.from).toBeLessThanOrEqual(MAX_ROWS)
    expect(list.from).toBe(0)
  })
})

it('a list that holds what it held is the same list: nothing is drawn again', () => {
  const was = [{}, {}]
  expect(kept(was, [...was])).toBe(was)
  expect(kept(was, [was[0]!, {}])).not.toBe(was)
  expect(kept(undefined, was)).toBe(was)
})

describe('the roster', () => {
  const line = (member: string, presence: RosterLine['presence'], name = member) =>
    ({ member, name, presence, expected: true }) as RosterLine
  it('never lists somebody who is only invited as absent', () => {
    const invited = { ...line('a', 'absent'), expected: false }
    expect(merge([], [invited], 'absent', '')).toEqual([])
    expect(merge([], [invited], 'all', '')).toEqual([invited])
  })
  it('puts changed lines in place and lets go of those that no longer match', () => {
    const held = [line('a', 'absent'), line('b', 'absent')]
    const after = merge(held, [line('a', 'present'), line('c', 'absent')], 'absent', '')
    expect(after.map((it) => it.member)).toEqual(['b', 'c'])
  })
  it('keeps lines without a name apart, page after page', () => {
    const withheld = () => ({ ...line('', 'present'), withheld: true })
    const after = merge([line('a', 'present'), withheld()], [withheld(), line('a', 'absent')], 'all', '')
    expect(after.map((it) => it.member)).toEqual(['a', '', ''])
    expect(after[0]?.presence).toBe('absent')
  })
  it('finds by name', () => {
    expect(matches(line('a', 'present', '欧阳明'), 'all', '阳')).toBe(true)
    expect(matches(line('a', 'present', '欧阳明'), 'absent', '阳')).toBe(false)
  })
})

describe('now', () => {
  it('moves a gathering to the list of its state', () => {
    const view = { live: [], planned: [brief({ state: 'planned' })], branch: {} as NodeView }
    const opened = place(view, brief())
    expect([opened.live.length, opened.planned.length]).toEqual([1, 0])
    expect(place(opened, brief({ state: 'signed' }))).toMatchObject({ live: [], planned: [] })
  })
})

describe('points', () => {
  beforeEach(() => {
    localStorage.clear()
    setActivePinia(createPinia())
  })
  const push = (seq: number, points = 1, message?: number) =>
    ({
      seq,
      points,
      today: seq,
      zh: '发言',
      en: 'Spoke',
      source: { gathering: 'g-1', seq: message },
    }) as PointsPush

  it('counts each award once and remembers it beyond a reload', () => {
    const store = usePoints()
    store.begin('m-1')
    store.pushed(push(4, 1, 17))
    store.pushed(push(4, 1, 17))
    expect(store.of('g-1', 17)).toBe(1)
    setActivePinia(createPinia())
    usePoints().begin('m-1')
    expect(usePoints().seen).toBe(4)
  })
  it('stand beside what earned them, also those that were missed', () => {
    const store = usePoints()
    store.begin('m-1')
    store.pushed(push(1, 1, 17))
    store.replayed([push(1, 1, 17), push(2, 5), push(3, 2, 17)])
    expect([store.of('g-1', 17), store.of('g-1'), store.of('g-1', 18)]).toEqual([3, 5, undefined])
    expect(store.today).toBe(3)
  })
  it('stand there after a reload, and are not counted twice', async () => {
    vi.stubGlobal(
      'fetch',
      async () => new Response(JSON.stringify({ entries: [push(2, 1, 17), push(1, 1, 9)] })),
    )
    const store = usePoints()
    store.begin('m-1')
    store.pushed(push(2, 1, 17))
    await store.load()
    vi.unstubAllGlobals()
    expect([store.of('g-1', 17), store.of('g-1', 9)]).toEqual([1, 1])
  })
})
