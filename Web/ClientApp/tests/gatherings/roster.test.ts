import { flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { afterEach, expect, it, vi } from 'vitest'
import { shallowRef } from 'vue'
import type { RosterLine, Seat } from '@/shared/api/wire'
import { useLive } from '@/shared/stores/live'
import { isReminded, useRoster, type RosterView } from '@/officer/gatherings/console/useRoster'
import { counts } from '../server'

afterEach(() => vi.unstubAllGlobals())

it('follows who comes from each seat on, also while a page is on its way', async () => {
  setActivePinia(createPinia())
  const line = (presence: string) =>
    ({ member: 'm-2', name: '赵敏', presence, inside: presence === 'present' }) as RosterLine
  const pages: (() => void)[] = []
  const page = () => new Response(JSON.stringify({ lines: [line('absent')], counts: counts() }))
  vi.stubGlobal('fetch', () => new Promise((done) => pages.push(() => done(page()))))
  const { connection } = useLive()
  const asked = vi.spyOn(connection, 'invoke').mockResolvedValue({})
  const hears: Record<string, (event: object) => void> = {}
  vi.spyOn(connection, 'on').mockImplementation(
    (event, handler) => ((hears[event] = handler as never), () => true),
  )
  const seat = shallowRef<Seat>()
  let roster!: RosterView
  const nothing = () => undefined
  const setup = () => ((roster = useRoster('g', seat, nothing, nothing)), () => undefined)
  mount({ setup })
  expect(asked).not.toHaveBeenCalled()

  for (const times of [1, 2]) {
    seat.value = { officer: true, maySpeak: true, expected: true }
    await flushPromises()
    expect(asked.mock.calls).toEqual(Array(times).fill(['WatchRoster', 'g', true]))
  }
  hears.roster!({ g: 'g', lines: [line('present')], counts: counts() })
  pages.forEach((answer) => answer())
  await flushPromises()
  expect(roster.people.value).toMatchObject([{ member: 'm-2', presence: 'present' }])

  // An officer calls all who are absent: each officer sees when.
  hears.roster!({ g: 'g', lines: [line('absent')], counts: counts() })
  hears.frame!({ g: 'g', m: [{ s: 9, k: 'summonedAgain', at: 5_000 }] })
  expect(isReminded(roster.people.value[0]!, 64_000)).toBe(true)
  expect(isReminded(roster.people.value[0]!, 65_000)).toBe(false)
})
