import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  correction: { list: '/org/corrections' },
}

export const zh = {
  correction: { one: '1 条更正申请待核对', many: '{n} 条更正申请待核对', act: '核对', line: '' },
}

export const en: typeof zh = {
  correction: {
    one: 'A correction to check',
    many: '{n} corrections to check',
    act: 'Check',
    line: '',
  },
}
