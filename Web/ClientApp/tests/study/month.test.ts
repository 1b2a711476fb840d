import { describe, expect, it } from 'vitest'
import { monthsBack } from '@/member/study/month/months'

describe('the months that a member can look at', () => {
  it('begin with the one that runs in the hub’s calendar, and go back over the new year', () => {
    expect(monthsBack(Date.parse('2026-12-31T16:30:00Z'))).toEqual([
      '2027-01',
      '2026-12',
      '2026-11',
      '2026-10',
      '2026-09',
      '2026-08',
      '2026-07',
    ])
  })
})
