import { disableAutoUnmount, enableAutoUnmount, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { RouterLinkStub } from '@vue/test-utils'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import ConnectionLine from '@/shared/components/ConnectionLine.vue'
import Figures from '@/officer/gatherings/console/Figures.vue'
import NamedSeats from '@/officer/gatherings/console/NamedSeats.vue'
import Gates from '@/officer/gatherings/votes/Gates.vue'
import '@/officer'
import { i18n, useLocale, useWords } from '@/shared/i18n'
import enAsk from '@/member/cases/ask/words.en'
import enOffice from '@/officer/gatherings/console/words.en'
import zhAsk from '@/member/cases/ask/words.zh'
import zhOffice from '@/officer/gatherings/console/words.zh'
import en from '@/shared/i18n/first.en'
import zh from '@/shared/i18n/first.zh'
import { toMessage } from '@/shared/live/roomItem'
import LiveCard from '@/member/now/LiveCard.vue'
import MessageRow from '@/member/gatherings/room/MessageRow.vue'
import Composer from '@/member/gatherings/room/Composer.vue'
import NoteRow from '@/member/gatherings/room/NoteRow.vue'
import OutboxRow from '@/member/gatherings/room/OutboxRow.vue'
import WaitingRow from '@/shared/pages/WaitingRow.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { TOO_LARGE_FOR_PROXY, UNEXPECTED, UNREACHABLE } from '@/shared/api/refusal'
import { reconnects } from '@/shared/api/unreachable'
import { serverNow } from '@/shared/live/clock'
import { command } from '@/shared/live/command'
import { useLive } from '@/shared/stores/live'
import { brief, counts } from '../server'

const global = () => ({ plugins: [i18n, createPinia()], stubs: { RouterLink: RouterLinkStub } })
const refusal = {
  rule: 'vote.unregistered',
  zh: '请在关系所在支部表决。',
  en: 'Vote in your formal branch.',
  fields: { topic: { rule: 'topic.long', zh: '主题太长', en: 'Topic too long' } },
}

// A composer that stays mounted would take the files that later tests paste.
disableAutoUnmount()
enableAutoUnmount(afterEach)
beforeAll(async () => {
  await useWords(['votes', 'ask', 'console'])
  await useLocale('en')
  await useLocale('zh')
})
beforeEach(() => setActivePinia(createPinia()))

describe('messages of the interface', () => {
  const flat = (it: object, at = ''): string[] =>
    Object.entries(it).flatMap(([key, value]) =>
      typeof value === 'string'
        ? [`${at}${key} ${(value.match(/\{\w+\}/g) ?? []).sort().join()}`]
        : flat(value, `${at}${key}.`),
    )
  it('have the same keys and the same figures in both languages', () => {
    expect(flat(en)).toEqual(flat(zh))
    expect(flat(enAsk)).toEqual(flat(zhAsk))
    expect(flat(enOffice)).toEqual(flat(zhOffice))
  })
})

describe('RefusalNote', () => {
  it('says the reason in the language in use, field by field', async () => {
    const note = mount(RefusalNote, { props: { refusal }, global: global() })
    expect(note.text()).toContain('请在关系所在支部表决。')
    expect(note.text()).toContain('主题太长')
    await useLocale('en')
    await note.vm.$nextTick()
    expect(note.text()).toContain('Vote in your formal branch.')
    await useLocale('zh')
  })
  it('says that the hub cannot be reached once, and only until it is', async () => {
    const notes = [0, 1].map(() =>
      mount(RefusalNote, { props: { refusal: { ...UNREACHABLE } }, global: global() }),
    )
    await notes[0]!.vm.$nextTick()
    expect(notes.map((it) => it.text() !== '')).toEqual([false, true])
    await command({ invoke: async () => ({ ok: true }) } as never, 'RaiseHand')
    await notes[1]!.vm.$nextTick()
    expect(notes[1]!.text()).toBe('')
    await notes[1]!.setProps({ refusal: { ...UNREACHABLE } })
    expect(notes[1]!.text()).toContain('连不上服务器')
  })
})

describe('StateBlock', () => {
  it.each([
    [UNREACHABLE.rule, 1],
    [UNEXPECTED.rule, 1],
    ['hub.busy', 1],
    ['hub.unavailable', 1],
    [TOO_LARGE_FOR_PROXY.rule, 0],
  ])('after %s, asks %i times again when the hub is back', async (rule, times) => {
    const refusal = { rule, zh: '不行', en: 'No' }
    const block = mount(StateBlock, { props: { refusal, retry: true }, global: global() })
    reconnects.value++
    await block.vm.$nextTick()
    expect(block.emitted('retry') ?? []).toHaveLength(times)
  })
})

describe('ConnectionLine', () => {
  beforeEach(() => void (useLive().hasNetwork = false))

  it('does not blame the network while the device has one', () => {
    Object.assign(useLive(), { status: 'offline', hasNetwork: true, trouble: 'unreachable' })
    expect(mount(ConnectionLine, { global: { plugins: [i18n] } }).text()).toBe('连不上服务器')
  })

  it('says how old the figures of a room are until the line is back', async () => {
    const live = useLive()
    live.status = 'live'
    const line = mount(ConnectionLine, { props: { figures: true }, global: { plugins: [i18n] } })
    live.status = 'offline'
    await line.vm.$nextTick()
    expect(line.text()).toMatch(/^没有网络 · 人数和票数截至 \d+:\d\d$/)
    live.status = 'live'
    await line.vm.$nextTick()
    expect(line.text()).toBe('')
  })

  it.each([
    ['live', {}, ''],
    ['live', { behind: 43, catchingUp: true }, '正在补 43 条'],
    ['offline', {}, '没有网络'],
    ['connecting', {}, '正在连接'],
  ] as const)('says where the line stands: %s %j', (status, props, text) => {
    const options = { props, global: { plugins: [i18n] } }
    useLive().status = status
    expect(mount(ConnectionLine, options).text()).toBe(text)
  })
  it('does not change its words with every attempt to connect again', async () => {
    const live = useLive()
    live.status = 'offline'
    const line = mount(ConnectionLine, { global: { plugins: [i18n] } })
    live.status = 'connecting'
    await line.vm.$nextTick()
    expect(line.text()).toBe('没有网络')
  })
  it('says how many messages wait', () => {
    const live = useLive()
    live.status = 'offline'
    live.outgoing = ['a', 'b'].map((clientId) => ({
      clientId,
      gathering: 'g',
      text: 't',
      at: 0,
      state: 'queued',
    }))
    expect(mount(ConnectionLine, { global: { plugins: [i18n] } }).text()).toBe('没有网络，2 条待发')
  })
})

describe('WaitingRow', () => {
  const HOUR = 3_600_000
  const row = (props: object) =>
    mount(WaitingRow, { props: { what: '补贴算不算基数？', ...props }, global: global() })
  const text = (it: ReturnType<typeof row>) => it.text().replace(/\s+/g, ' ')
  it('says how long it waits and how much time is left', () => {
    const it = row({
      since: serverNow() - 19.5 * HOUR,
      due: serverNow() + 4.9 * HOUR,
      limit: '24 小时内要答复',
    })
    expect(text(it)).toBe('等了19 小时补贴算不算基数？24 小时内要答复，还剩 4 小时')
    expect(it.classes()).not.toContain('late')
  })
  it('says by how much it is late', () => {
    const it = row({ since: serverNow() - 73 * HOUR, due: serverNow() - 25 * HOUR })
    expect(text(it)).toBe('等了3 天补贴算不算基数？已逾期 25 小时')
    expect(it.classes()).toContain('late')
  })
  it('counts down to what only has a date', () => {
    expect(text(row({ due: serverNow() + 7.5 * 24 * HOUR }))).toBe('还有7 天补贴算不算基数？')
  })
})

describe('Figures', () => {
  it('shows attendance in the formal terms', () => {
    const box = mount(Figures, { props: { counts: counts() }, global: global() })
    expect(box.text().replace(/\s+/g, '')).toBe('应到60实到30请假5缺席25')
  })
})

describe('Gates', () => {
  const box = (present: number) =>
    mount(Gates, {
      props: {
        counts: { base: 59, present, onSite: 0, gate: 30, ballots: 0 },
        gates: [{ rule: 'resolution', present: 30 }],
      },
      global: global(),
    })
  it('says that a vote may be taken', () => {
    expect(box(30).attributes('data-met')).toBe('true')
    expect(box(30).text()).toContain('人数已够')
  })
  it('says how many are missing', () => {
    expect(box(28).attributes('data-met')).toBe('false')
    expect(box(28).text()).toContain('还差 2 人')
  })
})

describe('NamedSeats', () => {
  const seats = () =>
    mount(NamedSeats, {
      props: {
        people: [
          { id: 'a', name: '赵敏', state: 'here' },
          { id: 'b', name: '钱进', state: 'empty' },
          { id: 'c', name: '', state: 'empty' },
          { id: 'd', name: '孙立', state: 'excused' },
        ],
      },
      global: global(),
    })
  it('calls the owner of an empty seat, and nobody else', async () => {
    const hall = seats()
    for (const seat of hall.findAll('[data-testid=seat]')) await seat.trigger('click')
    expect(hall.emitted('remind')?.flat()).toMatchObject([{ id: 'b' }])
  })
})

describe('Composer', () => {
  it('counts the seconds of slow mode, and keeps what is written until then', async () => {
    const props = { gathering: 'g', slowUntil: serverNow() + 8_900 }
    const box = mount(Composer, { props, global: global() })
    const send = vi.spyOn(useLive(), 'send').mockReturnValue()
    await box.find('textarea').setValue('再说一句')
    await box.trigger('submit')
    expect(send).not.toHaveBeenCalled()
    expect(box.find('textarea').element.value).toBe('再说一句')
    expect(box.find('[data-testid=composer-send]').text()).toBe('9 秒')
    await box.setProps({ slowUntil: 0 })
    await box.trigger('submit')
    expect(send).toHaveBeenCalledOnce()
  })
})

describe('rows of the room', () => {
  it('offer to send again only while the room is open', () => {
    const item = { clientId: 'c', gathering: 'g', text: '好', at: 0, state: 'failed' } as const
    const buttons = (over: boolean) =>
      mount(OutboxRow, { props: { item, over }, global: global() })
        .findAll('button')
        .map((it) => it.text())
    expect([buttons(false), buttons(true)]).toEqual([
      ['复制文字', '重试', '删除'],
      ['复制文字', '删除'],
    ])
  })
  it('say which poll has ended', () => {
    const item = { kind: 'pollClosed', seq: 9, at: 0, to: 4 } as const
    const note = mount(NoteRow, { props: { item, poll: '活动时间' }, global: global() })
    expect(note.text()).toContain('征求意见结束：活动时间')
  })
  const row = (change: object) =>
    mount(MessageRow, {
      props: {
        item: toMessage({
          s: 3,
          k: 'message',
          at: 0,
          by: 'm-2',
          name: '赵敏',
          id: 'x',
          text: '<b>你好</b>',
          ...change,
        }),
        own: false,
        lead: true,
        reacted: new Set<string>(),
      },
      global: global(),
    })
  it('shows what members write as text', () => {
    expect(row({}).get('.text').text()).toBe('<b>你好</b>')
    expect(row({}).find('.text b').exists()).toBe(false)
  })
  it('says so where a picture is no longer kept', async () => {
    const old = row({ pic: { media: 'p-1', w: 8, h: 8 } })
    await old.get('.picture img').trigger('error')
    expect(old.text()).toContain('已过保存期限')
  })
  it('leaves a trace of a hidden message and nothing to act on', () => {
    const hidden = row({ text: undefined, hidden: true })
    expect(hidden.text()).toContain('这条消息已隐藏')
    expect(hidden.find('[data-testid=message-actions]').exists()).toBe(false)
  })
  it('says in a line what an officer did', () => {
    const note = mount(NoteRow, {
      props: { item: { kind: 'slowMode', seq: 1, at: 0, value: 10 } },
      global: global(),
    })
    expect(note.text()).toContain('慢速模式：10 秒一条')
  })
})

describe('LiveCard', () => {
  it('offers the console to officers only', () => {
    const card = (officer: boolean) =>
      mount(LiveCard, {
        props: { brief: brief({ mine: { expected: true, presence: 'absent', officer } }) },
        global: global(),
      })
    expect(card(false).find('[data-testid=now-live-console]').exists()).toBe(false)
    expect(card(true).find('[data-testid=now-live-console]').exists()).toBe(true)
    expect(card(true).text()).toContain('28人在座')
  })
  it('shows the seat as taken while the member sits in the room on another device', () => {
    const card = (inside: boolean) => {
      const mine = { expected: true, presence: 'present', officer: false, inside } as const
      return mount(LiveCard, { props: { brief: brief({ mine }) }, global: global() })
    }
    expect(card(true).find('.you-here').exists()).toBe(true)
    expect(card(true).find('[data-testid=now-live-enter]').text()).toBe('回到会场')
    expect(card(false).find('.you-kept').exists()).toBe(true)
  })
})
