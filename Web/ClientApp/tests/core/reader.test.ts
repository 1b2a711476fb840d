import { flushPromises, mount } from '@vue/test-utils'
import { afterEach, expect, it, vi } from 'vitest'
import { defineComponent, ref } from 'vue'
import { useOperate } from '@/officer/admin/operate/useOperate'
import { unreachableError } from '@/shared/api/refusal'
import { useCommand } from '@/shared/forms/useCommand'
import { unsaidFailures, useSaid } from '@/shared/reading/readings'
import { usePaged } from '@/shared/reading/usePaged'
import { useReader } from '@/shared/reading/useReader'

const readOperate = vi.hoisted(() => vi.fn())
vi.mock('@/officer/admin/operate/api', () => ({ readOperate }))

let close: () => void
afterEach(() => close())

async function page<T>(setup: () => T) {
  let made!: T
  const mounted = mount(defineComponent(() => ((made = setup()), () => null)))
  close = () => mounted.unmount()
  await flushPromises()
  return made
}

it('lets a caller whose read was overtaken wait for the answer that counts', async () => {
  const answers: ((fen: number) => void)[] = []
  const { data, load } = await page(() => useReader(() => new Promise<number>((done) => answers.push(done))))
  const seen = load().then(() => data.value)
  await flushPromises()
  void load()
  answers[1]!(100)
  await flushPromises()
  answers[2]!(200)
  expect(await seen).toBe(200)
})

it("never shows one branch's figures under another's name", async () => {
  const branch = ref('甲')
  const answers: Record<string, (fen: number) => void> = {}
  const read = () => new Promise<number>((resolve) => (answers[branch.value] = resolve))
  const { data, load } = await page(() => useReader(read, { key: () => branch.value }))
  answers['甲']!(100)
  await flushPromises()
  expect(data.value).toBe(100)

  void load()
  branch.value = '乙'
  expect(data.value).toBeUndefined()
  answers['甲']!(150)
  await flushPromises()
  expect(data.value).toBeUndefined()
  answers['乙']!(200)
  await flushPromises()
  expect(data.value).toBe(200)
})

it('reads once for a page that opens, and not when it comes back into view', async () => {
  const read = vi.fn(async () => 1)
  await page(() => void useReader(read).load())
  document.dispatchEvent(new Event('visibilitychange'))
  await flushPromises()
  expect(read).toHaveBeenCalledOnce()
})

it('leaves the page standing when a refresh fails, and has the shell say so unless the page does', async () => {
  const read = vi.fn().mockResolvedValueOnce(100).mockRejectedValue(unreachableError())
  const says = ref(false)
  const { data, refusal, load } = await page(() => {
    const reader = useReader(read)
    useSaid(() => (says.value ? reader.failure.value : undefined))
    return reader
  })
  const isUnsaid = () => unsaidFailures().some((it) => it.load === load)
  await load()
  expect([data.value, refusal.value, isUnsaid()]).toEqual([100, undefined, true])
  says.value = true
  await flushPromises()
  expect(isUnsaid()).toBe(false)
})

it('sends nothing from figures that could not be read again, or that turn out to have changed', async () => {
  const read = vi.fn().mockResolvedValueOnce(100).mockRejectedValue(unreachableError())
  const pay = vi.fn(async () => undefined)
  const { load, submit, refusal } = await page(() => ({ ...useReader(read), ...useCommand(pay) }))
  await load()
  await submit()
  expect(refusal.value?.rule).toBe('client.stale')
  read.mockResolvedValue(200)
  await submit()
  expect([refusal.value?.rule, pay.mock.calls.length]).toEqual(['client.renewed', 0])
  await submit()
  expect(pay).toHaveBeenCalledOnce()
})

it('sends a form beside the hub’s running figures, although one read of them has failed', async () => {
  readOperate
    .mockResolvedValueOnce({ at: 1, samples: [] })
    .mockRejectedValueOnce(unreachableError())
    .mockResolvedValue({ at: 2, samples: [] })
  const decide = vi.fn(async () => undefined)
  const { load, submit } = await page(() => ({ ...useOperate(), ...useCommand(decide) }))
  await load()
  await submit()
  expect(decide).toHaveBeenCalledOnce()
})

it('keeps the length of a list over a refresh, also one that overtakes the next page', async () => {
  let edition = '旧'
  const branch = ref('甲')
  const read = vi.fn(async (_?: string, from = '1') => ({ items: [edition + from], next: `${+from + 1}` }))
  const { items, more, load } = await page(() => usePaged(read, { key: () => branch.value }))
  await more()
  expect([items.value, read.mock.calls.length]).toEqual([['旧1', '旧2'], 2])

  read.mockReturnValueOnce(new Promise(() => undefined))
  void more()
  await flushPromises()
  edition = '新'
  await load()
  expect(items.value).toEqual(['新1', '新2', '新3'])
  branch.value = '乙'
  await flushPromises()
  expect(items.value).toEqual(['新1'])
})

it('drops the rows of the last word when the search for another fails', async () => {
  const read = async (word?: string) => (word ? Promise.reject(unreachableError()) : { items: ['张伟'] })
  const list = await page(() => usePaged(read))
  expect(list.items.value).toEqual(['张伟'])
  list.word.value = '李明'
  await list.load()
  expect([list.items.value, list.refusal.value?.rule]).toEqual([undefined, 'client.unreachable'])
})
