import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {}

export const zh = {
  form: {
    one: '“{title}”的数字已填好，到期自动报送',
    many: '{title}等 {n} 份报表待报送',
    act: '看报表',
    line: '',
    asks: { one: '“{title}”的数字已填好，还有问题要答' },
  },
  result: { one: '成果“{title}”等你确认', many: '{n} 项成果等你确认', act: '去确认', line: '' },
}

export const en: typeof zh = {
  form: {
    one: '“{title}” is filled in and will send itself',
    many: '{n} reports to send, “{title}” first',
    act: 'Read',
    line: '',
    asks: { one: '“{title}” has its figures and needs your answers' },
  },
  result: {
    one: 'The result “{title}” needs confirming',
    many: '{n} results need confirming',
    act: 'Confirm',
    line: '',
  },
}
