import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  venue: { order: 500, part: 'activities', zh: '场地', en: 'Venues' },
}

export const zh = {
  actions: {
    'venue.cancel': '取消别人的场地预订',
    'venue.close': '关闭或恢复场地',
    'venue.decide': '审批场地预订',
    'venue.import': '导入场地',
    'venue.place': '填写登记地',
    'venue.policy': '修改十五分钟服务圈的半径',
    'venue.save': '登记或修改场地',
  },
}

export const en: typeof zh = {
  actions: {
    'venue.cancel': 'cancelled somebody’s booking of a venue',
    'venue.close': 'closed or reopened a venue',
    'venue.decide': 'decided a request for a venue',
    'venue.import': 'imported venues',
    'venue.place': 'set the registered place',
    'venue.policy': 'changed the radius of the 15-minute circle',
    'venue.save': 'added or changed a venue',
  },
}
