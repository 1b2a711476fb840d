import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  webhook: { order: 770, zh: '回调', en: 'Webhooks' },
  token: { order: 790, zh: '令牌与日历', en: 'Tokens and calendars' },
}

export const zh = {
  actions: {
    'token.add': '创建令牌或机器人',
    'token.revoke': '撤销令牌或机器人',
    'token.calendar': '开始或停止日历订阅',
    'webhook.add': '添加回调',
    'webhook.remove': '删除回调',
    'webhook.resume': '恢复回调',
  },
}

export const en: typeof zh = {
  actions: {
    'token.add': 'made a token or a bot',
    'token.revoke': 'revoked a token or a bot',
    'token.calendar': 'started or stopped a calendar subscription',
    'webhook.add': 'added a webhook',
    'webhook.remove': 'removed a webhook',
    'webhook.resume': 'resumed a webhook',
  },
}
