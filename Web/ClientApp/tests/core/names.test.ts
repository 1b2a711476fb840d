import { expect, test } from 'vitest'
import { compareNames } from '@/shared/pages/names'

test('a surname sorts as it is spoken', () => {
  const names = ['阿力', '陈曾', '雷鸣', '仇英', '单田', '沈括', '解缙', '杨柳', '曾国', '张三']
  expect([...names].reverse().sort(compareNames)).toEqual(names)
})
