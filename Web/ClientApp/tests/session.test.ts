import { createPinia, setActivePinia } from 'pinia'
import { expect, test, vi } from 'vitest'
import { useSession } from '@/shared/stores/session'

vi.mock('@/shared/api/session', () => ({
  signIn: async (member: string) => ({ member, offices: [] }),
  deviceName: () => '',
}))

test('the next person in a tab starts the app anew, and the same person does not', async () => {
  const reload = vi.fn()
  vi.stubGlobal('location', { reload })
  vi.stubGlobal('localStorage', { removeItem: () => undefined })
  setActivePinia(createPinia())
  const session = useSession()
  for (const member of ['m-1', 'm-1', 'm-2']) {
    expect(reload).not.toHaveBeenCalled()
    session.ended()
    await session.signIn(member, '')
  }
  expect([reload.mock.calls.length, session.state]).toEqual([1, 'out'])
})
