import type { NoticeKinds } from '@/shared/featureTexts'

export const kinds: NoticeKinds = {
  case: {
    path: (notice) => `/services/cases/${notice.id}`,
    readByPlace: true,
    // The variant is `Kind.State` for the member who filed the case, and just `Kind` for others.
    text({ variant }, { t }) {
      const [kind = 'Service', state = 'Other'] = variant?.split('.') ?? []
      return t(`notices.case.${state}`, { kind: t(`notices.caseKinds.${kind}`) })
    },
  },
}

export const zh = {
  case: {
    Filed: '你的{kind}等待受理，请看办理记录',
    Accepted: '你的{kind}已受理，正在办理',
    Answered: '你的{kind}已答复',
    Closed: '你的{kind}已办结',
    Promised: '会上承诺的一件事由你负责，请看内容和期限',
    Other: '有一件{kind}请你查看',
  },
  caseKinds: {
    Appeal: '申诉',
    Service: '办事申请',
    Mediation: '调解',
    Suggestion: '建议',
    Joint: '联办事项',
    NoShow: '预约异议',
  },
}

export const en: typeof zh = {
  case: {
    Filed: 'There is news of your {kind}',
    Accepted: 'Your {kind} is being handled, and there is news',
    Answered: 'Your {kind} has been answered',
    Closed: 'Your {kind} is closed',
    Promised: 'You own a promise made in a meeting. See what is due, and when',
    Other: 'There is news in a case that concerns you: {kind}',
  },
  caseKinds: {
    Appeal: 'appeal',
    Service: 'request',
    Mediation: 'mediation',
    Suggestion: 'suggestion',
    Joint: 'joint matter',
    NoShow: 'objection',
  },
}
