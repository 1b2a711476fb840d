import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  disclosure: { order: 730, zh: '举报规定', en: 'Rules for reports' },
}

export const zh = {
  actions: {
    'disclosure.policy': '修改举报规定',
  },
}

export const en: typeof zh = {
  actions: {
    'disclosure.policy': 'Changed the rules for reports',
  },
}
