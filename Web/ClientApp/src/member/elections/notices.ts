import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  election: {
    path: (notice) =>
      `/${{ pe: 'posts', ev: 'evaluations' }[notice.id.slice(0, 2)] ?? 'elections'}/${notice.id}`,
    text: (notice, { t }) => t(`notices.election.${notice.election}`),
    reloadOn: 'election-news',
  },
}

export const zh = {
  election: {
    suggest: '即将换届，你可以推荐人选',
    consented: '上级已同意候选人，可以召开党员大会选举',
    returned: '上级退回了候选人名单',
    confirmed: '选举结果已批准，新一届开始任职',
    cancelled: '换届选举已取消',
    postOpen: '支部有岗位开放自荐',
    postVote: '岗位竞选开始投票',
    postResult: '岗位竞选有结果了',
    postWon: '你当选了，请答复是否接受',
    rate: '民主评议的测评表可以填了',
    graded: '你的民主评议等次已评定',
    gradeReviewed: '你对评议等次的异议有了答复',
    announced: '民主评议结果已公布',
  },
}

export const en: typeof zh = {
  election: {
    suggest: 'An election is coming up. You can suggest candidates',
    consented: 'The candidates were approved. The election can go ahead',
    returned: 'The list of candidates was sent back',
    confirmed: 'The election was confirmed, and the new terms have begun',
    cancelled: 'The election was cancelled',
    postOpen: 'A post in your branch is open for nominations',
    postVote: 'Voting on a post has opened',
    postResult: 'The vote on a post has a result',
    postWon: 'You were elected. Please say whether you accept',
    rate: 'The evaluation form is ready',
    graded: 'Your evaluation grade is ready',
    gradeReviewed: 'Your dispute about your grade was answered',
    announced: 'The result of the evaluation was announced',
  },
}
