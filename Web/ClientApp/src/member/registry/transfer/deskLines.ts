import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  card: { list: '/org/cards', page: (id) => `/card/${id}` },
  transfer: { list: '/org/transfers', page: (id) => `/transfer/${id}` },
}

export const zh = {
  card: {
    one: '{title}申请活动证',
    many: '{n} 人申请活动证',
    act: '看申请',
    line: '你同意后，对方就能在当地参加组织生活',
  },
  transfer: { one: '{title}的组织关系等你办', many: '{n} 件组织关系转接等你办', act: '办理', line: '' },
}

export const en: typeof zh = {
  card: {
    one: '{title} asks for an activity card',
    many: '{n} people ask for an activity card',
    act: 'See the request',
    line: 'With it they can take part where they are staying',
  },
  transfer: {
    one: 'The transfer of {title} waits for you',
    many: '{n} transfers wait for you',
    act: 'Handle',
    line: '',
  },
}
