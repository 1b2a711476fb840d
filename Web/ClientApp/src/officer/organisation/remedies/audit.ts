import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  decision: { order: 336, zh: '撤回决定', en: 'Withdrawn decisions' },
}

export const zh = {
  actions: {
    'decision.look': '查看可以撤回的决定',
    'decision.record': '更正或撤回一项记录',
    'decision.withdraw': '撤回决定',
  },
}

export const en: typeof zh = {
  actions: {
    'decision.look': 'looked at decisions that can be withdrawn',
    'decision.record': 'corrected a record or took it back',
    'decision.withdraw': 'withdrew a decision',
  },
}
