import { expect, it, vi } from 'vitest'

const days = () => [new Date(), new Date(Date.now())].map((it) => it.toISOString().slice(0, 10))

it('runs on one date before, with and after fake timers', () => {
  const seen = days()
  vi.useFakeTimers()
  seen.push(...days())
  vi.useRealTimers()

  expect(new Set([...seen, ...days()])).toEqual(new Set(['2026-11-18']))
})
