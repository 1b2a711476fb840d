import { expect, it, vi } from 'vitest'
import { stageFile } from '@/member/gatherings/stage/stageFile'
import { sendWithProgress } from '@/shared/api/media'
import { unreachableError } from '@/shared/api/refusal'

vi.mock('@/shared/api/media')

async function upload(text: string) {
  const file = new File([text], '课件.pdf', { lastModified: 1 })
  await stageFile('deck', '/decks', file, vi.fn()).catch(() => undefined)
  return vi.mocked(sendWithProgress).mock.lastCall![0].split('&deck=')[1]
}

it('keeps the id of an unanswered upload for the same file, until it is answered', async () => {
  vi.mocked(sendWithProgress).mockRejectedValueOnce(unreachableError())
  const lost = await upload('one')

  expect(lost).toMatch(/^k-[\w-]{22}$/)
  expect(await upload('another')).not.toBe(lost)
  expect(await upload('one')).toBe(lost)
  expect(await upload('one')).not.toBe(lost)
})
