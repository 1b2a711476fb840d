import { flushPromises, mount, RouterLinkStub } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import type { Component } from 'vue'
import { describe, expect, it, vi } from 'vitest'
import { i18n, useLocale, useWords } from '@/shared/i18n'
import { useLive } from '@/shared/stores/live'
import { OFFLINE_TODAY, useSession } from '@/shared/stores/session'
import DuesCard from '@/member/dues/DuesCard.vue'
import Loaded from '@/member/dues/Loaded.vue'
import OfflineCard from '@/member/dues/OfflineCard.vue'
import { parseAmount, rateText, yuan } from '@/member/dues/money'
import { baseOf } from '@/member/dues/payslip'
import Report from '@/member/dues/Report.vue'
import Sums from '@/officer/dues/Sums.vue'
import Balances from '@/officer/dues/funds/Balances.vue'

vi.mock('vue-router', async (original) => ({
  ...(await original<object>()),
  useRoute: () => ({ query: { node: 'b-1' } }),
}))

vi.mock('@/member/dues/useDues', () => ({
  useDues: () => ({ dues: { data: {}, at: 0 }, state: 'paid', unpaid: () => false }),
}))

describe('money', () => {
  it('is read and written without fractions', () => {
    expect(
      ['5,000元', '４５００.５', '1.15', '5,000.005', '-1', '1,5', ''].map((text) => parseAmount(text)),
    ).toEqual([500000, 450050, 115, undefined, undefined, undefined, undefined])
    expect([20, 130000000, -5].map(yuan)).toEqual(['0.20', '1,300,000.00', '−0.05'])
    expect(rateText(parseAmount('7.05', 6)!)).toBe('7.0500')
  })

  it('is read with a sign, a unit, in full width and as it is pasted, or not at all', () => {
    for (const text of [
      '¥5000',
      '￥5,000.00',
      '5000 元',
      '￥ ５，０００元',
      '\u202d5000\u202c',
      '5000。00',
      'RMB 5000',
    ])
      expect(parseAmount(text), text).toBe(500000)
    expect(parseAmount('12,345.50')).toBe(1234550)
    for (const text of ['12.345,50', '0,500', '5 000', '¥', '$5000', '5万'])
      expect(parseAmount(text), text).toBeUndefined()
  })

  it('keeps the last fen of a year in which the whole Party pays the most', () => {
    expect(yuan(87_793_000 * 12 * 100_000 + 1)).toBe('1,053,516,000,000.01')
    expect(parseAmount('52,675,800,000.01')).toBe(5_267_580_000_001)
  })

  it('gives a base from a payslip or from a quarter', () => {
    expect(baseOf('monthly', [680000, 5000, 70000, 80000, 25000])).toBe(500000)
    expect([0, 1, 2].map((fen) => baseOf('selfEmployed', [1200000, 900000, 600000 + fen]))).toEqual([
      900000, 900000, 900001,
    ])
  })
})

describe('figures that may differ from the ledger', () => {
  async function shown(page: Component, answer: object) {
    setActivePinia(createPinia())
    await useWords(['dues', 'funds'])
    await useLocale('zh')
    vi.stubGlobal('fetch', async () => new Response(JSON.stringify(answer)))
    const wrapper = mount(page, {
      props: { id: 'b-1' },
      global: { plugins: [i18n], stubs: { RouterLink: RouterLinkStub } },
    })
    await vi.waitUntil(() => wrapper.find('td').exists())
    return { text: wrapper.text(), cells: wrapper.findAll('td:last-child').map((it) => it.text()) }
  }

  it('are marked in the report, add up, and say when they will be exact', async () => {
    const dues = {
      ...{ source: 'dues', opening: 10050, income: 30000, use: 2001, closing: 38049 },
      incomes: [{ account: 'dues', fen: 30000 }],
      uses: [{ account: 'materials', fen: 2001 }],
      rough: { opening: false, income: true, use: false, accounts: ['dues'] },
    }
    const reports = [{ node: 'b-1', name: '党委', committee: true, batched: true, sources: [dues] }]
    const { text, cells } = await shown(Report, { years: [], year: 2026, presentBy: '2027-03-31', reports })
    expect(cells).toEqual(['100.50', '≈ 300', '≈ 300', '20.01', '20.01', '≈ 380.49'])
    expect(text).toContain('年度结账后就是准确数')
  })

  it('are marked in the balances, which leave out the branches that hold nothing', async () => {
    const empty = { node: 'b-2', name: '二支部', dues: 0, state: 0, preTax: 0, company: 0 }
    const balances = [
      { ...empty, node: 'b-1', dues: 30000, rough: true, batched: true },
      empty,
      { ...empty, node: 'b-3', company: 500 },
    ]
    const desk = { id: 'b-1', open: true, committee: true }
    const { text, cells } = await shown(Balances, { desk, balances, allocations: [], cash: [] })
    expect(cells).toEqual(['5.00'])
    expect(text).toMatch(/≈ 300.*年度结账后就是准确数.*1 个下级单位没有余额/)
  })

  it('are explained in the sums only where they appear', async () => {
    const sum = { name: '一支部', depth: 0, members: 9, paid: 7, settled: 9, fen: 30000 }
    const exact = await shown(Sums, { sums: [sum] })
    expect(exact.cells).toEqual(['300.00'])
    expect(exact.text).not.toMatch(/[≈—]/)
    const batched = await shown(Sums, { sums: [{ ...sum, rounded: true, batched: true }] })
    expect(batched.cells).toEqual(['≈ 300'])
    expect(batched.text).toMatch(/凑满 5 人.*年度结账后/)
  })
})

describe('the offline card', () => {
  it('shows the time of its state once the network is gone, and so does the page', async () => {
    setActivePinia(createPinia())
    await useWords(['dues'])
    await useLocale('zh')
    const global = { plugins: [i18n], stubs: { RouterLink: RouterLinkStub } }
    const figures = { data: {}, at: 0, busy: false, load: async () => {} }
    const shown = [mount(DuesCard, { global }), mount(Loaded, { global, props: { figures } })]
    const timed = () => shown.map((it) => /截至.*08:00/.test(it.text()))
    expect(timed()).toEqual([false, false])
    useLive().status = 'offline'
    await flushPromises()
    expect(timed()).toEqual([true, true])
  })

  it('shows the last state until the session ends', async () => {
    setActivePinia(createPinia())
    await useWords(['dues'])
    await useLocale('zh')
    const shown = () => mount(OfflineCard, { global: { plugins: [i18n] } }).text()
    localStorage.setItem(OFFLINE_TODAY, JSON.stringify({ dues: { state: 'paid', at: 0 } }))
    expect(shown()).toContain('党费 · 已交纳')
    useSession().ended()
    expect(shown()).toBe('')
  })
})
