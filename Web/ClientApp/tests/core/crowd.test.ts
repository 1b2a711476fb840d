import { afterEach, beforeEach, expect, test, vi } from 'vitest'

vi.mock('@/shared/live/entrance', () => ({ linkedRoom: 'g-1' }))

function openLink(width: number) {
  vi.resetModules()
  vi.stubGlobal('innerWidth', width)
  return import('@/shared/live/crowd')
}

beforeEach(() => void vi.useFakeTimers())
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

test('requests that waited for the crowd go in turn, and the rest at once if one hangs', async () => {
  const crowd = await openLink(360)
  const answers: ((value: unknown) => void)[] = []
  for (let i = 0; i < 4; i++) crowd.afterCrowd(() => new Promise((answer) => answers.push(answer)))
  crowd.seatedAmong(2_000)
  expect(answers).toHaveLength(0)
  await vi.advanceTimersToNextTimerAsync()
  expect(answers).toHaveLength(1)
  answers[0]!(null)
  await vi.advanceTimersByTimeAsync(0)
  expect(answers).toHaveLength(2)
  await vi.advanceTimersByTimeAsync(3_000)
  expect(answers).toHaveLength(4)
  answers[1]!(null)
  await vi.runAllTimersAsync()
  expect(answers).toHaveLength(4)
})

test.each([
  [360, 0],
  [1440, 1],
])('at %i px, what only the rail shows is read %i times in the room', async (width, times) => {
  const crowd = await openLink(width)
  const read = vi.fn()
  crowd.afterRoom(read)
  crowd.seatedAmong(2_000)
  await vi.runAllTimersAsync()
  expect(read).toHaveBeenCalledTimes(times)
  crowd.leaveRoom()
  expect(read).toHaveBeenCalledTimes(1)
})

test('a phone reads what the rail shows once it is turned, but not when its keyboard opens', async () => {
  const crowd = await openLink(360)
  const read = vi.fn()
  crowd.afterRoom(read)
  dispatchEvent(new Event('resize'))
  expect(read).toHaveBeenCalledTimes(0)
  vi.stubGlobal('innerWidth', 800)
  dispatchEvent(new Event('resize'))
  expect(read).toHaveBeenCalledTimes(1)
})
