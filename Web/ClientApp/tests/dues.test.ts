import { describe, expect, it } from 'vitest'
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
