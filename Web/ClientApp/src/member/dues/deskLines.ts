import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  identity: { list: '/org/identity' },
  dues: { page: (id) => `/org/dues?node=${id}` },
}

export const zh = {
  identity: {
    one: '请当面核对 1 位党员的身份',
    named: '请当面核对{name}的身份',
    many: '请当面核对 {n} 位党员的身份',
    act: '去核对',
    line: '',
  },
  dues: { one: '党费有 1 件待办', many: '党费有 {n} 件待办', act: '办理', line: '' },
}

export const en: typeof zh = {
  identity: {
    one: 'Check one member’s identity in person',
    named: 'Check in person that it is {name}',
    many: 'Check {n} members’ identities in person',
    act: 'Check',
    line: '',
  },
  dues: { one: '1 item on the dues worklist', many: '{n} items on the dues worklist', act: 'Open', line: '' },
}
