import { RouterLinkStub, enableAutoUnmount, disableAutoUnmount, flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { defineComponent, h } from 'vue'
import OutboxRow from '@/member/gatherings/room/OutboxRow.vue'
import Room from '@/member/gatherings/room/Room.vue'
import type { Me } from '@/shared/api/wire'
import { i18n, useLocale } from '@/shared/i18n'
import { draftKey, outboxKey } from '@/shared/live/outboxStore'
import { deviceStorage } from '@/shared/storage'
import { useLive } from '@/shared/stores/live'
import { useSession } from '@/shared/stores/session'
import { eventually } from '../eventually'
import { brief } from '../server'

const global = { plugins: [i18n], stubs: { RouterLink: RouterLinkStub, RoomHeader: true, DecidePane: true } }
const LOG = [
  { s: 1, k: 'opened', at: 0 },
  { s: 2, k: 'closed', at: 1 },
]
let logIsPrivate: boolean

function answer(path: string): Response {
  if (path.includes('/log') && logIsPrivate)
    return Response.json({ rule: 'log.private', zh: '不公开', en: 'Private' }, { status: 403 })
  if (path.includes('/log')) return Response.json({ entries: LOG, head: LOG.length })
  if (path.endsWith('/me/own')) return Response.json({ drafts: [], muted: [], points: 0 })
  if (path.endsWith('/gatherings/g')) return Response.json(brief({ state: 'closed' }))
  return new Response(null, { status: 204 })
}

beforeAll(() => useLocale('zh'))
beforeEach(async () => {
  logIsPrivate = false
  vi.stubGlobal('fetch', async (path: string) => answer(path))
  setActivePinia(createPinia())
  const { connection } = useLive()
  vi.spyOn(connection, 'start').mockReturnValue()
  vi.spyOn(connection, 'onUp').mockImplementation((up) => (up(), () => undefined))
  vi.spyOn(connection, 'invoke').mockResolvedValue({ ok: false })
  useSession().$patch({ state: 'in', me: { member: 'm-1', offices: [] } as unknown as Me })
  await flushPromises()
})
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
  deviceStorage.removeItem(outboxKey('m-1'))
  deviceStorage.removeAll(draftKey('m-1'))
})
// Runs before the above: a page that goes saves its draft.
disableAutoUnmount()
enableAutoUnmount(afterEach)

describe('unsent words in a room that has closed', () => {
  it.each([
    ['open to read', false],
    ['private', true],
  ])('can be read, copied and discarded where its log is %s', async (_, isPrivate) => {
    logIsPrivate = isPrivate
    const copy = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue()
    useLive().send('g', { text: '排队的话' })
    deviceStorage.setItem(draftKey('m-1', 'g'), '写到一半')
    const room = mount(Room, { props: { id: 'g' }, global })

    for (const [testid, text] of [
      ['unsent-draft', '写到一半'],
      ['outbox-row', '排队的话'],
    ]) {
      const row = () => room.find(`[data-testid=${testid}]`)
      await eventually(() => expect(room.html()).toContain(text))
      const press = (label: string) =>
        row()
          .findAll('button')
          .find((it) => it.text() === label)!
          .trigger('click')
      await press('复制文字')
      expect(copy).toHaveBeenLastCalledWith(text)
      await press('删除')
      expect(row().exists()).toBe(false)
    }
    expect(deviceStorage.getItem(draftKey('m-1', 'g'))).toBeFalsy()
    expect(deviceStorage.getItem(outboxKey('m-1'))).toBeNull()
  })
})

describe('a waiting message', () => {
  const WARNING = '本机存不下这条消息，你关闭或刷新页面后它会丢失。'
  const Waiting = defineComponent(() => () => useLive().outgoing.map((item) => h(OutboxRow, { item })))

  it('says that it lasts only as long as the page, for as long as the device does not store it', async () => {
    const full = () => {
      throw new DOMException('full', 'QuotaExceededError')
    }
    const storage = localStorage
    vi.stubGlobal('localStorage', { getItem: () => null, removeItem: () => undefined, setItem: full })
    useLive().send('g', { text: '第一句' })
    const rows = mount(Waiting, { global })
    expect(rows.text()).toContain(WARNING)

    vi.stubGlobal('localStorage', storage)
    useLive().send('g', { text: '第二句' })
    await flushPromises()
    expect(rows.text()).toContain('第一句')
    expect(rows.text()).not.toContain(WARNING)
  })
})
