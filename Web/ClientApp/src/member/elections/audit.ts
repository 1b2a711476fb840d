import type { AuditKinds } from '@/shared/featureTexts'

export const kinds: AuditKinds = {
  election: { order: 560, part: 'elections', zh: '选举', en: 'Elections' },
}

export const zh = {
  actions: {
    'election.call': '发起换届',
    'election.propose': '报批候选人',
    'election.consent': '同意候选人',
    'election.return': '退回候选人',
    'election.method': '拟定选举办法',
    'election.share': '记录委员分工',
    'election.confirm': '批准选举结果',
    'election.cancel': '取消换届选举',
    'election.post-call': '发起岗位竞选',
    'election.post-open': '开始岗位投票',
    'election.post-close': '结束岗位投票',
    'election.post-decline': '不接受岗位',
    'election.post-cancel': '取消岗位竞选',
  },
}

export const en: typeof zh = {
  actions: {
    'election.call': 'started an election',
    'election.propose': 'proposed candidates',
    'election.consent': 'consented to candidates',
    'election.return': 'sent candidates back',
    'election.method': 'proposed an election method',
    'election.share': 'recorded portfolios',
    'election.confirm': 'confirmed an election',
    'election.cancel': 'cancelled an election',
    'election.post-call': 'opened a post for nominations',
    'election.post-open': 'opened the vote on a post',
    'election.post-close': 'closed the vote on a post',
    'election.post-decline': 'declined a post',
    'election.post-cancel': 'cancelled the election to a post',
  },
}
