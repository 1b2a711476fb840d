import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  minutes: { order: 460, zh: '纪要', en: 'Minutes' },
}

export const zh = {
  actions: {
    'minutes.erase-log': '删除到期的发言记录',
    'minutes.publish': '公开决定',
    'minutes.unpublish': '撤回公开的决定',
    'minutes.sign': '签署纪要',
    'minutes.amend': '修改纪要',
  },
}

export const en: typeof zh = {
  actions: {
    'minutes.erase-log': 'erased an expired log',
    'minutes.publish': 'published a decision',
    'minutes.unpublish': 'withdrew a published decision',
    'minutes.sign': 'signed minutes',
    'minutes.amend': 'amended minutes',
  },
}
