import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {}

export const zh = {
  stint: {
    named: '{name}的志愿服务等你确认',
    one: '一次志愿服务等你确认',
    many: '{n} 次志愿服务等你确认',
    act: '去确认',
    line: '',
  },
}

export const en: typeof zh = {
  stint: {
    named: '{name}’s stint needs your confirmation',
    one: 'A stint needs your confirmation',
    many: '{n} stints need your confirmation',
    act: 'Confirm',
    line: '',
  },
}
