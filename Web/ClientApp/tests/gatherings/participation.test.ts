import { flushPromises } from '@vue/test-utils'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { ref, shallowRef } from 'vue'
import { filterQuery, parseFilter } from '@/officer/gatherings/participation/filters'
import { addMonths, parseMonth } from '@/officer/gatherings/participation/months'
import { cellOf, linesOf } from '@/officer/gatherings/participation/rows'
import { PAUSE_MS, useFigureChanges } from '@/officer/gatherings/participation/useFigureChanges'
import { useLiveFigures } from '@/officer/gatherings/participation/useLiveFigures'
import { useTable } from '@/officer/gatherings/participation/useTable'
import type { ParticipationLive, ParticipationRow } from '@/shared/api/schema'
import { serverNow } from '@/shared/live/clock'
import { withoutBranchesBelow } from '@/shared/places/ownMeetings'
import { useLive } from '@/shared/stores/live'
import { inPage, liveHub } from '../liveHub'

const row = (id: string, more: Partial<ParticipationRow> = {}): ParticipationRow => ({
  id,
  name: id,
  kind: 'branch',
  ...more,
})
const event = (node: string, figuresChangedAt?: number): ParticipationLive => ({
  own: { node, online: 3, meetingBranches: 0, running: 0 },
  children: [],
  meetings: [],
  figuresChangedAt,
})

describe('a cell of the participation table', () => {
  const year = row('b-1', {
    meetings: [2, 0, 1, 1],
    fromAbove: [1, 0, 0, 1],
    unsigned: [1, 0, 0, 0],
    expected: [1000, 0, 0, 3],
    present: [998, 0, 0, 3],
  })

  it('says 100% only where everybody came', () => {
    expect([cellOf(year, '2026-01').rate, cellOf(year, '2026-04').rate]).toEqual([99, 100])
  })

  it('has no rate without a meeting, or where nobody was expected', () => {
    expect(cellOf(year, '2026-02')).toMatchObject({ meetings: 0, rate: undefined, isOnlyFromAbove: false })
    expect(cellOf(year, '2026-03')).toMatchObject({ meetings: 1, rate: undefined })
    expect(cellOf(row('b-2'), '2026-01').meetings).toBe(0)
  })

  it('tells unsigned months, and those in which the branch did not meet by itself', () => {
    expect(cellOf(year, '2026-01')).toMatchObject({ isProvisional: true, isOnlyFromAbove: false })
    expect(cellOf(year, '2026-04')).toMatchObject({ isProvisional: false, isOnlyFromAbove: true })
  })
})

describe('the choices of the participation page', () => {
  it('counts signed organisational life as assessments do', () => {
    expect(filterQuery('signedLife')).toEqual({
      kinds: 'branchMeeting,groupMeeting,lesson,themeDay,organisationalLife',
      signed: true,
    })
  })

  it('ignores what an address makes up', () => {
    expect([parseFilter('toString'), parseFilter('lesson')]).toEqual(['all', 'lesson'])
    expect([parseMonth('2026-13'), parseMonth(['2026-01'])]).toEqual([undefined, undefined])
  })

  it('steps over the turn of a year', () => {
    expect([addMonths('2027-01', -1), addMonths('2026-12', 1)]).toEqual(['2026-12', '2027-01'])
  })
})

describe('the rows of the participation table', () => {
  const top = row('top', { below: [row('z', { below: [row('z1')] }), row('a', { more: 2 })] })
  const path = (id: string) => `/api/nodes/${id}/participation?year=2026`

  it('keep the hub’s order, and fold', () => {
    const shape = (folded: string[]) =>
      linesOf(top, new Set(folded)).map((it) => `${it.row.id} ${it.isUnfolded}`)
    expect(shape([])).toEqual(['top undefined', 'z true', 'z1 undefined', 'a false'])
    expect(shape(['z'])).toEqual(['top undefined', 'z false', 'a false'])
  })

  it('are read when unfolded, and again with the table, whose folds stay', async () => {
    const hub = liveHub()
    const table = await inPage(() => useTable(() => ({ node: 'top', year: 2026, filter: 'all' })))
    const ids = () => table.lines.value.map((it) => it.row.id)
    await hub.answer(path('top'), { top })

    table.toggle(table.lines.value[3]!)
    table.toggle(table.lines.value[1]!)
    await flushPromises()
    expect(hub.isAsked(path('top'))).toBe(false)
    await hub.answer(path('a'), { top: row('a', { below: [row('a1')] }) })
    expect(ids()).toEqual(['top', 'z', 'a', 'a1'])

    void table.refresh()
    await flushPromises()
    await hub.answer(path('top'), { top })
    expect(ids()).toEqual(['top', 'z', 'a', 'a1'])
    await hub.answer(path('a'), { top: row('a', { below: [row('a1'), row('a2')] }) })
    expect(ids()).toEqual(['top', 'z', 'a', 'a1', 'a2'])
  })
})

describe('the live figures', () => {
  it('follow the rows in sight, vanish with the connection, and are asked for again', async () => {
    const hub = liveHub()
    const live = useLive()
    const invoke = vi.mocked(live.connection.invoke)
    live.status = 'live'
    const nodes = ref(['top', 'z'])
    const figures = await inPage(() => useLiveFigures(() => nodes.value))
    for (const id of ['top', 'z', 'other']) await hub.push('participation', event(id))
    expect([...figures.keys()]).toEqual(['top', 'z'])

    nodes.value = ['top']
    await flushPromises()
    expect(invoke).toHaveBeenLastCalledWith('WatchParticipation', 'z', false)
    expect([...figures.keys()]).toEqual(['top'])

    live.status = 'connecting'
    expect(figures.size).toBe(0)
    invoke.mockClear()
    await hub.connect()
    expect(invoke.mock.calls).toEqual([['WatchParticipation', 'top', true]])
  })
})

describe('the stored figures', () => {
  async function follow() {
    const [live, read] = [shallowRef<ParticipationLive>(), vi.fn()]
    await inPage(() =>
      useFigureChanges(
        () => 'top',
        () => live.value,
        read,
      ),
    )
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    onTestFinished(() => void vi.useRealTimers())
    async function hear(it?: ParticipationLive) {
      live.value = it
      await vi.advanceTimersByTimeAsync(0)
    }
    return { read, hear }
  }

  it('are not read again while they stay the same', async () => {
    const { read, hear } = await follow()
    await hear(event('top', 1))
    await hear(event('top', 1))
    await vi.advanceTimersByTimeAsync(100 * PAUSE_MS)
    expect(read).not.toHaveBeenCalled()
  })

  it('are read at once, and once more for all that changed during the pause', async () => {
    const { read, hear } = await follow()
    for (const at of [1, 2, 3, 4]) await hear(event('top', at))
    expect(read).toHaveBeenCalledTimes(1)
    await vi.advanceTimersByTimeAsync(10 * PAUSE_MS)
    expect(read).toHaveBeenCalledTimes(2)
  })

  it('are read again if they changed while the page opened', async () => {
    const { read, hear } = await follow()
    await hear(event('top', serverNow()))
    expect(read).toHaveBeenCalledTimes(1)
  })

  it('are read again after a lost connection', async () => {
    const { read, hear } = await follow()
    for (const it of [event('top'), undefined, event('top')]) await hear(it)
    expect(read).toHaveBeenCalledTimes(1)
  })
})

describe('Today', () => {
  const live = [
    { id: 'below', node: 'b-2', mine: { officer: true } },
    { id: 'held', node: 'b-top', mine: { officer: true } },
    { id: 'expected', node: 'b-3', mine: { officer: true, expected: true } },
    { id: 'invited', node: 'b-elsewhere', mine: {} },
    { id: 'summoned', node: 'b-4', mine: { officer: true }, summoner: '林岚' },
    { id: 'virtual', node: 'v-1', mine: { officer: true } },
  ]
  function shownTo(kind: string) {
    const who = { offices: [{ role: 'secretary', node: 'b-top', kind }], me: { name: '林岚', nodePath: [] } }
    return withoutBranchesBelow({ live, planned: [] } as never, who as never).live.map((it) => it.id)
  }

  it('leaves the branches’ own meetings to 参与 for an officer above them', () => {
    expect(shownTo('committee')).toEqual(['held', 'expected', 'invited', 'summoned', 'virtual'])
  })

  it('keeps the meetings of a branch’s groups for its secretary', () => {
    expect(shownTo('branch')).toContain('below')
  })
})
