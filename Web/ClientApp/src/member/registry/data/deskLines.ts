import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  correction: { list: '/org/corrections' },
}

export const zh = {
  correction: {
    named: '{name}申请更正资料',
    phone: {
      named: '{name}要把手机号改为 {detail}',
      confirm: '确认是{name}本人',
    },
    dispute: {
      named: '{name}对自己的记录有异议',
    },
    one: '1 条更正申请待核对',
    many: '{n} 条更正申请待核对',
    act: '核对',
    line: '',
  },
}

export const en: typeof zh = {
  correction: {
    named: '{name} asks for a correction',
    phone: {
      named: '{name}’s new phone number is {detail}',
      confirm: 'It is {name}',
    },
    dispute: {
      named: '{name} disputes a record',
    },
    one: 'A correction to check',
    many: '{n} corrections to check',
    act: 'Check',
    line: '',
  },
}
