import { expect, it } from 'vitest'
import { useReflections } from '@/member/study/useReflections'
import type { ReflectionView } from '@/shared/api/schema'
import { inPage, liveHub } from '../liveHub'

const PATH = '/api/study/items/i-1/reflections'
const one = (seq: number): ReflectionView => ({
  seq,
  root: seq,
  by: 'm-2',
  name: '王一',
  at: 0,
  text: '同感',
})
const page = (...seqs: number[]) => ({ items: seqs.map(one), own: [], officer: false, more: false })

it('shows a reflection that is pushed while the thread is first read', async () => {
  const hub = liveHub()
  const thread = await inPage(() => useReflections('i-1', () => false))
  await hub.push('reflections', { item: 'i-1', changed: [one(2)] })
  await hub.answer(PATH, page(1))
  await hub.answer(PATH, page(1, 2))
  expect(thread.list.value?.map((it) => it.top.seq)).toEqual([2, 1])
  expect(hub.isAsked(PATH)).toBe(false)
})
