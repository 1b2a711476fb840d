import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  vote: { order: 710, zh: '表决', en: 'Votes' },
  'vote-policy': { order: 760, zh: '表决许可', en: 'Leave to vote' },
}

export const zh = {
  actions: {
    'vote.announce': '调整接收、转正议程',
    'vote.ask-exclusion': '报请不计入应到',
    'vote.close': '结束表决',
    'vote.confirm': '确认计票',
    'vote.count': '录入计票',
    'vote.decide-exclusion': '办理不计入应到的申请',
    'vote.enter-late': '事后录入会议',
    'vote.hands': '录入举手人数',
    'vote.open': '开始表决',
    'vote.phones': '变更手机投票许可',
    'vote.policy': '修改会议政策',
    'vote.void': '作废表决',
    'vote-policy.allow': '许可在此表决',
    'vote-policy.end': '终止表决许可',
    'vote-policy.applied': '按许可计入表决',
  },
  details: {
    'vote.added': '列入',
    'vote.removed': '移出',
    'vote.Consented': '同意',
    'vote.Declined': '不同意',
    'vote.Withdrawn': '撤回',
  },
}

export const en: typeof zh = {
  actions: {
    'vote.announce': 'changed the admissions on an agenda',
    'vote.ask-exclusion': 'asked for an exclusion',
    'vote.close': 'closed a vote',
    'vote.confirm': 'confirmed a count',
    'vote.count': 'entered a paper count',
    'vote.decide-exclusion': 'decided on an exclusion',
    'vote.enter-late': 'entered a past meeting',
    'vote.hands': 'entered a show of hands',
    'vote.open': 'opened a vote',
    'vote.phones': 'changed the permission to vote on phones',
    'vote.policy': 'changed the meeting policy',
    'vote.void': 'declared a vote void',
    'vote-policy.allow': 'gave leave to vote',
    'vote-policy.end': 'ended leave to vote',
    'vote-policy.applied': 'counted those with leave to vote',
  },
  details: {
    'vote.added': 'added',
    'vote.removed': 'removed',
    'vote.Consented': 'consented',
    'vote.Declined': 'declined',
    'vote.Withdrawn': 'withdrawn',
  },
}
