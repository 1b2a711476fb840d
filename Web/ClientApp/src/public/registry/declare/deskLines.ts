import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  declaration: { list: '/org/declarations' },
}

export const zh = {
  declaration: {
    named: '{name}还没有组织，等你答复',
    one: '有人还没有组织，等你答复',
    many: '{n} 人还没有组织，等你答复',
    act: '看申报',
    line: '可以接收到支部，也可以先答复',
  },
}

export const en: typeof zh = {
  declaration: {
    named: '{name} has no organisation and waits for an answer',
    one: 'Somebody without an organisation waits for an answer',
    many: '{n} people without an organisation wait for an answer',
    act: 'See who',
    line: 'Place them in a branch, or answer first',
  },
}
