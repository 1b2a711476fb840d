import { expect, it } from 'vitest'
import { plannedMotion, withMotion } from '@/officer/gatherings/summon/motion'

const agenda = (...titles: string[]) => titles.map((title) => ({ title }))

it('puts a planned vote in the place of the bare item, or at the end', () => {
  expect(withMotion(agenda('表决', '散会'), '表决：买书')).toEqual(agenda('表决：买书', '散会'))
  expect(withMotion(agenda('表决：植树'), '表决：买书')).toEqual(agenda('表决：植树', '表决：买书'))
})

it('offers the chair the next planned motion', () => {
  const items = agenda('讨论', '表决：植树', 'Vote: buy books', '表决')
  expect([-1, 1, 2, 3].map((at) => plannedMotion(items, at))).toEqual(['植树', '植树', 'buy books', ''])
})
