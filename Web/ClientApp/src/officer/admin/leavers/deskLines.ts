import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  leaver: { list: '/org/leavers' },
}

export const zh = {
  leaver: {
    named: '{name}已离职，组织关系未转',
    one: '1 人已离职，组织关系未转',
    many: '{n} 人已离职，组织关系未转',
    act: '发起转接',
    line: '',
  },
}

export const en: typeof zh = {
  leaver: {
    named: '{name} has left the company and not transferred',
    one: '1 member has left the company and not transferred',
    many: '{n} members have left the company and not transferred',
    act: 'Start a transfer',
    line: '',
  },
}
