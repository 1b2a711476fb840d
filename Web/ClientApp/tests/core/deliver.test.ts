import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { prompts, type Earlier, type Offer } from '@/shared/api/commands/command'
import { presses, type SentIds } from '@/shared/api/commands/press'
import { post, storeFile } from '@/shared/api/http'
import { SAVED_OTHERWISE, refusalOf } from '@/shared/api/refusal'

const stored = new Map<string, string>()
const texts = () => [...stored.values()]
const ask = vi.fn<(earlier: Earlier) => Promise<Offer | undefined>>()
/** What becomes of the next requests. The last holds for all later ones. */
let fates: ('answered' | 'answer lost' | 'request lost' | 'hangs' | 'signed out')[]

function hub(request: RequestInit): Response {
  const { requestId, id, text } = JSON.parse(request.body as string)
  const key = requestId ?? id
  const first = stored.get(key)
  if (!text) return Response.json({ rule: 'post.empty', zh: '', en: '' }, { status: 400 })
  if (first && first !== text) return Response.json(SAVED_OTHERWISE, { status: 409 })
  stored.set(key, first ?? text)
  return Response.json(stored.get(key), { headers: first === text ? { 'X-Hub-Repeat': 'same' } : {} })
}

async function send(text: string, more: object = {}, path = '/api/topics', sent: SentIds = new Map()) {
  presses[0] = { sent, repeats: sent, shown: ['范围：全厂', `内容：${text}`] }
  const outcome = post(path as '/api/topics', { ...more, text } as never).catch(
    (error) => refusalOf(error).rule,
  )
  await vi.runAllTimersAsync()
  fates = ['answered']
  return outcome
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout'] })
  stored.clear()
  fates = ['answered']
  prompts.earlier = ask.mockReset().mockResolvedValue(undefined)
  vi.stubGlobal('fetch', async (_: string, request: RequestInit) => {
    const fate = fates.length > 1 ? fates.shift() : fates[0]
    if (fate === 'signed out') return Response.json({ rule: 'session.over', zh: '', en: '' }, { status: 403 })
    const response = fate === 'request lost' ? undefined : hub(request)
    if (fate === 'hangs') await new Promise(() => undefined)
    if (fate !== 'answered') throw new TypeError('Failed to fetch')
    return response
  })
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
  prompts.earlier = undefined
})

it.each(['answer lost', 'request lost', 'hangs'] as const)('confirms by itself: %s', async (fate) => {
  fates = [fate, 'answered']
  expect([await send('七点'), texts(), ask.mock.calls]).toEqual(['七点', ['七点'], []])
})

it('stores once what is sent again under a new id, also after a refusal in between', async () => {
  fates = ['answer lost', 'signed out']
  expect(await send('七点')).toBe('session.over')
  expect(await send('')).toBe('post.empty')
  expect([await send('七点'), texts()]).toEqual(['七点', ['七点']])
})

it('stores only the correction where the first version never arrived, and a second press adds nothing', async () => {
  fates = ['request lost']
  expect(await send('七点')).toBe('client.unconfirmed')
  const ids: SentIds = new Map()
  const press = () => send('八点', {}, undefined, ids)
  expect([await press(), await press(), texts()]).toEqual(['八点', '八点', ['八点']])
})

it('names which of several versions is stored, and stores another only when told to', async () => {
  fates = ['request lost']
  await send('六点')
  fates = ['answer lost']
  await send('七点')
  expect(sessionStorage.getItem('hub.unsettled')).not.toContain('点')

  expect([await send('八点'), texts()]).toEqual(['request.changed', ['七点']])
  expect(ask).toHaveBeenCalledWith({
    isSame: false,
    stored: ['内容：七点'],
    present: ['内容：八点'],
    offers: ['both'],
  })

  ask.mockResolvedValue('both')
  expect([await send('八点'), texts()]).toEqual(['八点', ['七点', '八点']])
  expect(sessionStorage.getItem('hub.unsettled')).toBeNull()
})

it('offers the stored version where its id can make only one thing', async () => {
  fates = ['answer lost']
  await send('七点', { id: 'q-1' }, '/api/consultations')
  ask.mockResolvedValue('stored')
  expect([await send('八点', { id: 'q-1' }, '/api/consultations'), texts()]).toEqual(['七点', ['七点']])
  expect(ask.mock.calls.flatMap(([it]) => it.offers)).toEqual(['stored'])
})

it('does not take joining again after leaving for a repeat', async () => {
  fates = ['answer lost']
  await send('加入', undefined, '/api/join')
  await send('退出', undefined, '/api/leave')
  ask.mockResolvedValue('both')
  await send('加入', undefined, '/api/join')
  expect(texts()).toEqual(['加入', '退出', '加入'])
})

it('gives two commands at once an id each', async () => {
  expect(await Promise.all([send('七点'), send('八点')])).toEqual(['七点', '八点'])
})

it('lets a slow upload take its time', async () => {
  const fetch = vi.fn(() => new Promise((resolve) => setTimeout(resolve, 300_000, Response.json('done'))))
  vi.stubGlobal('fetch', fetch)
  const answer = storeFile('/api/gatherings/{id}/papers', new Blob(['%PDF']), { id: 'g-1' })
  await vi.runAllTimersAsync()
  expect([await answer, fetch.mock.calls.length]).toEqual(['done', 1])
})

it('keeps nothing of a secret ballot', async () => {
  fates = ['answer lost']
  expect(await send('赞成', undefined, '/api/post-elections/p-1/vote')).toBe('client.unreachable')
  expect(sessionStorage.getItem('hub.unsettled')).toBeNull()
})

it('makes one gathering of a summons that is filled in again, and answers its id', async () => {
  fates = ['answer lost']
  await send('七点', {}, '/api/gatherings')
  expect(await send('七点', {}, '/api/gatherings')).toMatchObject({ id: [...stored.keys()][0] })
  expect([...stored.keys()]).toEqual([expect.stringMatching(/^g-[\w-]{22}$/)])
})

it('leads to what the earlier version made, if the person drops the correction', async () => {
  fates = ['answer lost']
  await send('七点', {}, '/api/gatherings')
  ask.mockResolvedValue('stored')
  expect(await send('八点', {}, '/api/gatherings')).toMatchObject({ id: [...stored.keys()][0] })
  expect([texts(), ask.mock.calls[0]![0].offers]).toEqual([['七点'], ['stored', 'both']])
})

it.each([
  ['/api/agency-link/answers', { part: { requestId: expect.any(String) } }],
  ['/api/guest/{id}/say', { part: {}, clientId: expect.any(String) }],
  ['/api/me/tokens', { part: {} }],
])('puts the id where %s takes it', async (route, expected) => {
  vi.stubGlobal('fetch', async (_: string, request: RequestInit) => new Response(request.body))
  expect(await send('七点', { part: {} }, route)).toEqual({ text: '七点', ...expected })
})

it('sends a command that has no body', async () => {
  vi.stubGlobal('fetch', async (path: string, request: RequestInit) => Response.json([path, request.body]))
  expect(await post('/api/backfills/{id}/sign', undefined, { id: 'b' })).toEqual([
    '/api/backfills/b/sign',
    null,
  ])
})
