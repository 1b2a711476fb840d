import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  member: { order: 320, zh: '党员个人', en: 'Single members' },
  members: { order: 330, zh: '党员名单', en: 'Lists of members' },
}

export const zh = {
  actions: {
    'members.look': '查看党员名单',
    'member.past-place': '查看以往所在',
    'member.phone': '本人修改手机号',
    'member.mute': '禁言',
    'member.unmute': '解除禁言',
  },
}

export const en: typeof zh = {
  actions: {
    'members.look': 'looked at members',
    'member.past-place': 'looked up a past place',
    'member.phone': 'changed their own phone number',
    'member.mute': 'muted a member',
    'member.unmute': 'unmuted a member',
  },
}
