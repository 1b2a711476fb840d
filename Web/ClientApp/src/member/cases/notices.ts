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
    Filed: '你的{kind}有新进展',
    Accepted: '你的{kind}正在办理，有新进展',
    Answered: '你的{kind}已答复',
    Closed: '你的{kind}已办结',
    Other: '与你有关的{kind}有新进展',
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
