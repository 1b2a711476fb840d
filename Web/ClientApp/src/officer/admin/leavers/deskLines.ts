import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  leaver: { list: '/org/leavers' },
  pausedOfficer: { list: '/org/leavers' },
}

export const zh = {
  pausedOfficer: {
    named: '{name}已离职，查看私密事项已暂停',
    one: '1 位干部已离职，查看私密事项已暂停',
    many: '{n} 位干部已离职，查看私密事项已暂停',
    act: '去决定',
    line: '',
  },
  leaver: {
    named: '{name}已离职，组织关系未转',
    one: '1 人已离职，组织关系未转',
    many: '{n} 人已离职，组织关系未转',
    act: '发起转接',
    line: '',
  },
}

export const en: typeof zh = {
  pausedOfficer: {
    named: '{name} has left the company and reads no private matters for now',
    one: '1 officer has left the company and reads no private matters for now',
    many: '{n} officers have left the company and read no private matters for now',
    act: 'Decide',
    line: '',
  },
  leaver: {
    named: '{name} has left the company and not transferred',
    one: '1 member has left the company and not transferred',
    many: '{n} members have left the company and not transferred',
    act: 'Start a transfer',
    line: '',
  },
}
