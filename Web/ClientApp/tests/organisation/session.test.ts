import { createPinia, setActivePinia } from 'pinia'
import { afterEach, expect, it, vi } from 'vitest'
import { useSession } from '@/shared/stores/session'

afterEach(() => {
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

it('starts the app anew for the next person in a tab, and not for the same one', async () => {
  const reload = vi.spyOn(location, 'reload').mockReturnValue()
  setActivePinia(createPinia())
  const session = useSession()
  for (const member of ['m-1', 'm-1', 'm-2']) {
    expect(reload).not.toHaveBeenCalled()
    vi.stubGlobal('fetch', async () => Response.json({ member, offices: [] }))
    session.ended()
    await session.signIn(member, '')
  }
  expect([reload.mock.calls.length, session.state]).toEqual([1, 'out'])
})
