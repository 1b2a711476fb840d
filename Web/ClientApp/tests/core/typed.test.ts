import { describe, expect, it } from 'vitest'
import { tableOf } from '@/member/core/tables/typed'

const cells = (text: string) =>
  tableOf(text)
    .split('\n')
    .map((it) => it.replace(/"/g, '').split('\t'))

describe('names that are typed', () => {
  it('are parted by lines, commas and spaces, but not inside an aligned name', () => {
    expect(cells('林望舒、欧阳 知秋 沈砚\n1. 卢 博，Li Lei').flat()).toEqual([
      '姓名',
      '林望舒',
      '欧阳 知秋',
      '沈砚',
      '卢 博',
      'Li Lei',
    ])
  })

  it('keep the phone, post and category behind them', () => {
    expect(cells('林望舒\u202d139 0001 0001\u202c 书记\n沈砚，1390001000，预备党员')).toEqual([
      ['姓名', '手机', '党内职务', '备注'],
      ['林望舒', '13900010001', '书记', ''],
      ['沈砚', '1390001000', '', '预备党员'],
    ])
  })

  it('stay as they are where they come from a spreadsheet', () => {
    expect(tableOf('1\t林望舒\t男\n')).toBe('1\t林望舒\t男\n')
  })
})
