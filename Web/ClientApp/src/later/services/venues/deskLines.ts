import type { DeskKinds } from '@/shared/featureTexts'

export const kinds: DeskKinds = {
  venue: { list: '/activities/venues' },
}

export const zh = {
  venue: {
    one: '{title}有一个预订等你审批',
    many: '{n} 个场地预订等你审批',
    act: '审批',
    line: '',
  },
}

export const en: typeof zh = {
  venue: {
    one: 'A request for {title} needs your approval',
    many: '{n} requests for venues need your approval',
    act: 'Decide',
    line: '',
  },
}
