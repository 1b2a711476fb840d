import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  audit: { order: 110, zh: '审计', en: 'Audit' },
}

export const zh = {
  actions: {
    'audit.look': '查阅审计',
    'audit.policy': '设定保存期限',
    'audit.retain': '按期限移除内容',
  },
}

export const en: typeof zh = {
  actions: {
    'audit.look': 'read the audit',
    'audit.policy': 'set a term of retention',
    'audit.retain': 'removed content at its term',
  },
}
