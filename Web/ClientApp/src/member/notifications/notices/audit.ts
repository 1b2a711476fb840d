import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  'message-policy': { order: 350, zh: '提醒的写法和次数', en: 'Messages to phones' },
}

export const zh = {
  actions: {
    'message-policy.set': '决定提醒的写法和次数',
  },
}

export const en: typeof zh = {
  actions: {
    'message-policy.set': 'decided what messages to phones may do',
  },
}
