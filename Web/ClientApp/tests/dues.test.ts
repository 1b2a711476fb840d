import { mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { describe, expect, it } from 'vitest'
import { i18n, useLocale, useWords } from '@/shared/i18n'
import { OFFLINE_TODAY, useSession } from '@/shared/stores/session'
import OfflineCard from '@/member/dues/OfflineCard.vue'
import { parseAmount, rateText, yuan } from '@/member/dues/money'
import { baseOf } from '@/member/dues/payslip'

describe('money', () => {
  it('is read and written without fractions', () => {
    expect(
      ['5,000元', '４５００.５', '1.15', '5,000.005', '-1', '1,5', ''].map((text) => parseAmount(text)),
    ).toEqual([500000, 450050, 115, undefined, undefined, undefined, undefined])
    expect([20, 130000000, -5].map(yuan)).toEqual(['0.20', '1,300,000.00', '−0.05'])
    expect(rateText(parseAmount('7.05', 6)!)).toBe('7.0500')
  })

  it('gives a base from a payslip or from a quarter', () => {
    expect(baseOf('monthly', [680000, 5000, 70000, 80000, 25000])).toBe(500000)
    expect([0, 1, 2].map((fen) => baseOf('selfEmployed', [1200000, 900000, 600000 + fen]))).toEqual([
      900000, 900000, 900001,
    ])
  })
})

describe('the offline card', () => {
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
