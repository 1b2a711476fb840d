import { afterEach, expect, it, vi } from 'vitest'
import { stageFile } from '@/member/gatherings/stage/stageFile'
import * as media from '@/shared/api/media'
import { unreachableError } from '@/shared/api/refusal'

afterEach(() => vi.restoreAllMocks())

async function upload(text: string) {
  const file = new File([text], '课件.pdf', { lastModified: 1 })
  await stageFile('deck', '/decks', file, vi.fn()).catch(() => undefined)
  return vi.mocked(media.sendWithProgress).mock.lastCall![0].split('&deck=')[1]
}

it('keeps the id of an unanswered upload for the same file, until it is answered', async () => {
  vi.spyOn(media, 'sendWithProgress').mockResolvedValue({}).mockRejectedValueOnce(unreachableError())
  const lost = await upload('one')

  expect(lost).toMatch(/^k-[\w-]{22}$/)
  expect(await upload('another')).not.toBe(lost)
  expect(await upload('one')).toBe(lost)
  expect(await upload('one')).not.toBe(lost)
})
