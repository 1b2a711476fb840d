import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  handover: { list: '/org/instructors?list=handovers' },
  offered: { list: '/org/visits' },
  visit: { list: '/org/visits' },
}

export const zh = {
  handover: { one: '{title}的联系人已离任', many: '{n} 家企业的联系人已离任', act: '去交接', line: '' },
  offered: { one: '请你接手联系{title}', many: '请你接手联系 {n} 家企业', act: '去接手', line: '' },
  visit: { one: '本期还没有走访{title}', many: '本期还有 {n} 家企业没有走访', act: '记走访', line: '' },
}

export const en: typeof zh = {
  handover: {
    one: 'Whoever looked after {title} has left the post',
    many: '{n} enterprises have to be handed on',
    act: 'Hand on',
    line: '',
  },
  offered: {
    one: 'You are asked to take over {title}',
    many: 'You are asked to take over {n} enterprises',
    act: 'Take over',
    line: '',
  },
  visit: {
    one: '{title} is still to be visited',
    many: '{n} enterprises are still to be visited',
    act: 'Record a visit',
    line: '',
  },
}
