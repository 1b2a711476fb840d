import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  online: { order: 590, zh: '在线名单', en: 'Who is online' },
}

export const zh = {
  actions: {
    'online.look': '查看在线名单',
    'privacy.set': '设定公开范围',
  },
  details: {
    'privacy.Members': '支部成员可见',
    'privacy.Officers': '仅负责人可见',
    'privacy.Nobody': '不公开',
  },
}

export const en: typeof zh = {
  actions: {
    'online.look': 'looked at who is online',
    'privacy.set': 'set privacy',
  },
  details: {
    'privacy.Members': 'shown to the branch',
    'privacy.Officers': 'shown to officers',
    'privacy.Nobody': 'shown to nobody',
  },
}
